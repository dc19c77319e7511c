// A shrink of a nearly full volume lowers cluster.min-free-disk for as long as files move, and the limit is restored whatever happens.
import { expect, test } from 'vitest';
import { checkPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { restoresLimit } from '../../../../coordinator/core/plans/free-disk-limit.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { MaintenanceWindow } from '../../../../shared/model/policy/window.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  policyWith,
} from '../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  cancel,
  lowLevel,
  nearlyFull,
  removalApproved,
  run,
} from '../../../support/plans/removal-in-flight.ts';
import { finishRebalances, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';

const approved = (cluster = nearlyFull) => removalApproved({ policies: { vol1: lowLevel } }, cluster);
const limitOf = ({ cluster }: SimulatedPool) => cluster.volumes.vol1?.options?.['cluster.min-free-disk'];

function withLimit(value: string): ClusterSpec {
  const vol1 = nearlyFull.volumes.vol1!;
  const options = { ...vol1.options, 'cluster.min-free-disk': value };
  return { ...nearlyFull, volumes: { vol1: { ...vol1, options } } };
}

function judge(cluster: ClusterSpec, isKept = (_: Step) => true): string[] {
  const { plan } = recordOf(approved());
  const changed = { ...plan, steps: plan.steps.filter(isKept) };
  const seen = viewCluster(buildState(cluster), morning);
  return checkPlan({ ...changed, hash: hashPlan(changed) }, seen, () => policyWith(lowLevel)).map(
    ({ sentence }) => sentence,
  );
}

test('keeps the cluster.min-free-disk that an operator has set', () => {
  const { plan } = recordOf(approved(withLimit('5%')));
  expect(plan.steps.map(({ kind }) => kind)).not.toContain('set-option');
});

test('accepts a lower cluster.min-free-disk only if it is restored', () => {
  expect(judge(nearlyFull)).toEqual([]);
  expect(judge(nearlyFull, (step) => !restoresLimit(step))).not.toEqual([]);
});

test.each([
  ['10%', []],
  ['5%', ['cluster.min-free-disk of vol1 is now 5%, which the plan would overwrite']],
])('compares the plan with a cluster.min-free-disk that was set to %s meanwhile', (value, sentences) => {
  expect(judge(withLimit(value))).toEqual(sentences);
});

test('restores cluster.min-free-disk after the move', () => {
  const pool = approved();
  run(pool, 8, 1000);
  expect([pool.orders.at(-1)?.step.kind, limitOf(pool)]).toEqual(['remove-brick-start', '1%']);
  finishRebalances(pool);
  expect([run(pool, 20, 1000).status, limitOf(pool)]).toEqual(['done', '10%']);
});

test('restores cluster.min-free-disk after it is cancelled', () => {
  const pool = approved();
  run(pool, 8, 1000);
  cancel(pool);
  expect([run(pool, 10, 1000).status, limitOf(pool)]).toEqual(['cancelled', '10%']);
  expect(pool.orders.slice(-3).map(({ step }) => step.kind)).toEqual([
    'remove-brick-stop',
    'set-option',
    'verify-files',
  ]);
});

test('restores cluster.min-free-disk after a failure', () => {
  const pool = approved();
  pool.interfere = ({ step }) => (step.kind === 'remove-brick-start' ? 'failed' : undefined);
  expect([run(pool, 20, 1000).status, limitOf(pool)]).toEqual(['failed', '10%']);
});

test('restores cluster.min-free-disk although the removal could not be stopped', () => {
  const pool = approved();
  run(pool, 8, 1000);
  pool.interfere = ({ step }) => (step.kind === 'remove-brick-stop' ? 'failed' : undefined);
  cancel(pool);
  expect(run(pool, 10, 1000)).toMatchObject({
    status: 'failed',
    message: "cancelled by ann; it could not be stopped: Gluster's words for failed",
  });
  expect(limitOf(pool)).toBe('10%');
});

test('restores cluster.min-free-disk when all servers are online again, and then leaves it alone', () => {
  const pool = approved();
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
  const pool = approved();
  const window: MaintenanceWindow = { days: ['sat'], from: '08:00', to: '10:01' };
  const emergency = { freePercent: 0 };
  const spec = { policies: { vol1: { mode: 'off', window, emergency } } } as const;
  pool.now += 59_500;
  run(pool, 8, 1000, spec);
  expect(pool.orders.at(-1)?.step.kind).toBe('remove-brick-start');
});
