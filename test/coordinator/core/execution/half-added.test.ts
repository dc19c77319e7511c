// A plan whose add-brick has failed in its commit waits for an operator, while other volumes may need space.
import { expect, test } from 'vitest';
import { isChangingPool } from '../../../../coordinator/core/execution/concurrent-plans.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Outcome } from '../../../../shared/model/order.ts';
import { addBrick, advance, poolAt } from '../../../support/plan-in-flight.ts';
import { unservedOn } from '../../../support/section-changes.ts';
import { stateOf } from '../../../support/simulated-pool.ts';

test('it gives up its turn after a minute, until the bricks are repaired', () => {
  const flight = poolAt(addBrick);
  const { pool, order } = flight;
  const halfAdded = { change: unservedOn('gluster1', 4) };
  const { record } = advance(flight, 'unknown', 10 * minuteMs, halfAdded);
  expect(record.steps[addBrick]).toMatchObject({
    status: 'ordered',
    attempts: 1,
    message: 'vol1 is incomplete on gluster1: too few',
  });
  const outcomes = new Map([[order.id, { kind: 'unknown' } as Outcome]]);
  const hasTurn = (spec = {}) => {
    const state = stateOf(pool, { ...spec, rest: { outcomes } });
    return isChangingPool(state, viewCluster(state, pool.now), record);
  };
  expect(hasTurn(halfAdded)).toBe(true);
  pool.now += minuteMs;
  expect([hasTurn(halfAdded), hasTurn()]).toEqual([false, true]);
});
