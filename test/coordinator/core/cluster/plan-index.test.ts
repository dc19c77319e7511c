// The index of plans is never out of date.
import { expect, test } from 'vitest';
import { openPlans, plansNaming, withRecords } from '../../../../coordinator/core/cluster/plan-index.ts';
import { addBrick, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';

const running = recordOf(poolAt(addBrick).pool);
const done = { ...running, status: 'done' as const };

test('a changed record gives a new map, and the old one keeps its results', () => {
  const before = withRecords(new Map(), [running]);
  expect(withRecords(before, [running])).toBe(before);
  const after = withRecords(before, [done]);
  expect([openPlans({ plans: before }), openPlans({ plans: after })]).toEqual([[running], []]);
  expect(plansNaming({ plans: after }, 'vol1')).toEqual([done]);
});
