// Gives other tests the states that the cases of findings build.
import type { State } from '../../../../coordinator/core/cluster/state.ts';

export const askedStates: { state: State; now: number }[] = [];

/** The states whose findings `ask` looks at. */
export function statesOf(ask: () => unknown): typeof askedStates {
  askedStates.length = 0;
  ask();
  return askedStates.splice(0);
}
