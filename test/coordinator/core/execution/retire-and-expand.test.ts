// A retirement marks a subvolume as leaving before it moves its files. No bricks may be added then, so it and an expansion wait for each other.
import { expect, test } from 'vitest';
import { startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  type ClusterSpec,
  policyWith,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { healing } from '../../../support/reports/section-changes.ts';

const cluster: ClusterSpec = {
  servers: alikeServers(5, { b1: { freePercent: 7 }, b2: { freePercent: 95 }, b3: { freePercent: 95 } }),
  volumes: {
    vol1: {
      ...{ kind: 'replicate', members: 2, bricks: ['gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'] },
      options: { 'cluster.lookup-optimize': 'off' },
    },
  },
};
const retirement: PlanRequest = { kind: 'retire', server: 'gluster3' as ServerName };
const expansion: PlanRequest = { kind: 'grow', volume: 'vol1' as VolumeName };

function preview(pool: SimulatedPool, request: PlanRequest, spec: StateSpec) {
  const found = previewRequest(stateOf(pool, spec), request, pool.now);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

function start(pool: SimulatedPool, request: PlanRequest, spec: StateSpec): () => PlanRecord | undefined {
  const { plan, decision } = preview(pool, request, spec);
  if (plan === null) throw new Error(decision.sentence);
  const record = startPlan(proposePlan(plan), 'ann', pool.now);
  pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(plan.id, record) };
  return () => pool.memory.plans.get(plan.id);
}

function pass(pool: SimulatedPool, seconds: number, spec: StateSpec, isMoving = false): void {
  for (let second = 0; second < seconds; second += 1) {
    activate(pool, spec);
    pool.now += 1000;
    if (!isMoving) finishRebalances(pool);
  }
}

const isMarked = (pool: SimulatedPool): boolean => (pool.cluster.volumes.vol1?.leaving?.length ?? 0) > 0;

test('no subvolume is marked until an expansion that began before has ended, however long that takes', () => {
  const pool = createPool(cluster);
  const closed: Policy['window'] = { days: ['sun'], from: '02:00', to: '03:00' };
  const longWork = { ...defaultPolicy.longWork, throttle: 'lazy' } as const;
  const waiting = { policies: { vol1: policyWith({ window: closed, longWork }) } };
  const open = { policies: { vol1: policyWith({ longWork }) } };
  const retired = start(pool, retirement, open);
  while (!pool.orders.some(({ step }) => step.kind === 'fix-layout')) pass(pool, 1, open);
  pass(pool, 10, waiting);
  expect(retired()?.steps.find(({ status }) => status === 'waiting')?.message).toContain(
    'maintenance window',
  );
  const expanded = start(pool, expansion, waiting);
  pass(pool, 10, waiting);
  for (let minute = 0; minute < 40; minute += 1) {
    pass(pool, 2, open, true);
    pool.now += 60_000;
  }
  expect([expanded()?.status, retired()?.status, isMarked(pool)]).toEqual(['running', 'running', false]);
  pass(pool, 60, open);
  expect([expanded()?.status, retired()?.status, isMarked(pool)]).toEqual(['done', 'done', false]);
});

test('the volume is not expanded while a subvolume is marked', () => {
  const pool = createPool(cluster);
  const spec: StateSpec = { policies: { vol1: policyWith({}) } };
  const retired = start(pool, retirement, spec);
  while (!isMarked(pool)) pass(pool, 1, spec);
  const whileHealing = { ...spec, change: healing('vol1') };
  pass(pool, 10, whileHealing);
  expect(retired()?.status).toBe('running');
  expect(JSON.stringify(preview(pool, expansion, whileHealing))).toContain(
    `${retired()?.plan.id} is in progress`,
  );
});
