// A plan whose add-brick has failed in its commit waits for an operator, while other volumes may need space.
import { expect, test } from 'vitest';
import { whyVolumesUnknown } from '../../../../coordinator/core/cluster/unknown-volumes.ts';
import { isChangingPool } from '../../../../coordinator/core/execution/concurrent-plans.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Outcome } from '../../../../shared/model/plan/order.ts';
import { addBrick, advance, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { listsBricks } from '../../../support/reports/section-changes.ts';

test('it gives up its turn after a minute, until the bricks are repaired', () => {
  const flight = poolAt(addBrick);
  const { pool, order } = flight;
  const halfAdded = { change: listsBricks('gluster1', 4) };
  const { record } = advance(flight, 'unknown', 10 * minuteMs, halfAdded);
  expect(record.steps[addBrick]).toMatchObject({
    status: 'ordered',
    attempts: 1,
    message: 'vol1 has half-added bricks on gluster1: too few',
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

test('their disks do not count as unused', () => {
  const { pool } = poolAt(addBrick);
  const cluster = viewCluster(stateOf(pool, { change: listsBricks('gluster1', 4) }), pool.now);
  expect(whyVolumesUnknown(cluster, cluster.servers[0]!)).toContain('half-added');
});
