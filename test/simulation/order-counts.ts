// Counts the orders of runs by their kind of step, to show how much work the laws have seen.
import type { StepKind } from '../../shared/model/plan/step.ts';
import { stepKinds } from './drills.ts';
import type { Run } from './simulation.ts';

export interface OrderCount {
  readonly kind: StepKind;
  readonly orders: number;
  /** Only those at which a fault was aimed. Faults of the storm hit further ones. */
  readonly hit: number;
}

/** Returns one row for every kind of step. */
export function countOrders(runs: readonly Pick<Run, 'ordered' | 'hit'>[]): OrderCount[] {
  const count = (kind: StepKind, key: 'ordered' | 'hit'): number =>
    runs.flatMap((run) => run[key].filter((each) => each === kind)).length;
  return stepKinds.map((kind) => ({ kind, orders: count(kind, 'ordered'), hit: count(kind, 'hit') }));
}

export function formatOrderCounts(counts: readonly OrderCount[]): string {
  return [{ kind: 'STEP', orders: 'ORDERS', hit: 'HIT BY A FAULT' }, ...counts]
    .map(({ kind, orders, hit }) => kind.padEnd(24) + `${orders}`.padStart(6) + `${hit}`.padStart(16))
    .join('\n');
}
