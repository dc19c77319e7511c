// Asks each destructive step of a plan "what exists only here?".
import type { Stake } from '../../../shared/model/plan/stake.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { harmOf } from './harm-table.ts';

/** The stakes of `steps`, none of which has run. */
export function findStakes(steps: readonly Step[], cluster: Cluster, state: State): Stake[] {
  return steps.flatMap(
    (step, at) =>
      harmOf(step).destroys?.stakes(step, { cluster, state, steps, pending: steps.slice(0, at) }) ?? [],
  );
}
