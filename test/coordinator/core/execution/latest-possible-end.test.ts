// How long an order is taken to be under way: what no server can outlast, or what its outcome says.
import { expect, test } from 'vitest';
import { latestPossibleEnd } from '../../../../coordinator/core/execution/latest-possible-end.ts';
import type { Outcome } from '../../../../shared/model/plan/order.ts';

const deadline = 1_000_000;

test.each<[string, number | null, number]>([
  ['of which nothing was heard may have begun at its very deadline', null, 730_000],
  ['that ended before its deadline has until then, and the way of its outcome', -100_000, 10_000],
  ['that ended after its deadline has ended then', 200_000, 210_000],
  ['whose server’s clock is a year ahead has no longer than one without an outcome', 31_536_000_000, 730_000],
])('an order %s', (_, endedAfterMs, expected) => {
  const outcome = endedAfterMs === null ? undefined : ({ endedAt: deadline + endedAfterMs } as Outcome);
  expect(latestPossibleEnd(deadline, outcome) - deadline).toBe(expected);
});
