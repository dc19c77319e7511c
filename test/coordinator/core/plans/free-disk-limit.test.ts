// A rebalance of a nearly full volume lowers cluster.min-free-disk for as long as files move, and the limit is restored whatever happens.
import { expect, test } from 'vitest';
import type { MaintenanceWindow } from '../../../../shared/model/policy/window.ts';
import { approved, nearlyFull } from '../../../support/plans/rebalance-in-flight.ts';
import { cancel, run } from '../../../support/plans/removal-in-flight.ts';
import { finishRebalances, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';

const limitOf = ({ cluster }: SimulatedPool) => cluster.volumes.vol1?.options?.['cluster.min-free-disk'];

test('restores cluster.min-free-disk after the move', () => {
  const pool = approved(nearlyFull);
  run(pool, 8, 1000);
  expect([pool.orders.at(-1)?.step.kind, limitOf(pool)]).toEqual(['rebalance', '1%']);
  finishRebalances(pool);
  expect([run(pool, 5, 1000).status, limitOf(pool)]).toEqual(['done', '10%']);
});

test('restores cluster.min-free-disk after it is cancelled', () => {
  const pool = approved(nearlyFull);
  run(pool, 8, 1000);
  cancel(pool);
  expect([run(pool, 10, 1000).status, limitOf(pool)]).toEqual(['cancelled', '10%']);
  expect(pool.orders.slice(-3).map(({ step }) => step.kind)).toEqual([
    'rebalance-stop',
    'set-option',
    'verify-files',
  ]);
});

test('restores cluster.min-free-disk after a failure', () => {
  const pool = approved(nearlyFull);
  pool.interfere = ({ step }) => (step.kind === 'rebalance' ? 'failed' : undefined);
  expect([run(pool, 20, 1000).status, limitOf(pool)]).toEqual(['failed', '10%']);
});

test('restores cluster.min-free-disk although the rebalance could not be stopped', () => {
  const pool = approved(nearlyFull);
  run(pool, 8, 1000);
  pool.interfere = ({ step }) => (step.kind === 'rebalance-stop' ? 'failed' : undefined);
  cancel(pool);
  expect(run(pool, 10, 1000)).toMatchObject({
    status: 'failed',
    message: "cancelled by ann; it could not be stopped: Gluster's words for failed",
  });
  expect(limitOf(pool)).toBe('10%');
});

test('restores cluster.min-free-disk when all servers are online again, and then leaves it alone', () => {
  const pool = approved(nearlyFull);
  run(pool, 8, 1000);
  cancel(pool);
  const away = { silentMs: { gluster2: 100_000 } };
  expect([run(pool, 70, 60_000, away).status, limitOf(pool)]).toEqual(['failed', '1%']);
  run(pool, 5, 1000);
  expect(limitOf(pool)).toBe('10%');
  pool.cluster.volumes.vol1!.options!['cluster.min-free-disk'] = '1%';
  run(pool, 5, 1000);
  expect(limitOf(pool)).toBe('1%');
});

test('moves files after the maintenance window has closed if cluster.min-free-disk is already lowered', () => {
  const pool = approved(nearlyFull);
  const window: MaintenanceWindow = { days: ['sat'], from: '08:00', to: '10:01' };
  const emergency = { freePercent: 0 };
  const spec = { policies: { vol1: { mode: 'off', window, emergency } } } as const;
  pool.now += 59_500;
  run(pool, 8, 1000, spec);
  expect(pool.orders.at(-1)?.step.kind).toBe('rebalance');
});
