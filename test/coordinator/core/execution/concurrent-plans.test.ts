// While the files of one volume move, other volumes get space and new bricks. Two changes never run at the same time.
import { expect, test } from 'vitest';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  type ClusterSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { countChanges } from '../../../support/plans/count-changes.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { movesIn } from '../../../support/reports/moves.ts';

const balance = autoBalance;
const auto: Policy = { ...autoPolicy, balance };
const policies = { vol1: auto, vol2: auto };

/** The first subvolume of vol1 is nearly full; vol2 has one subvolume with that much free. */
function twoVolumes(secondFree: number): ClusterSpec {
  const disks = { b1: { freePercent: 12 }, b2: { freePercent: 90 }, b3: { freePercent: secondFree }, b4: {} };
  return {
    servers: alikeServers(2, disks),
    volumes: {
      vol1: {
        ...{ kind: 'replicate', members: 2 },
        bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster1:b2/vol1-2', 'gluster2:b2/vol1-2'],
      },
      vol2: { kind: 'replicate', members: 2, bricks: ['gluster1:b3/vol2-1', 'gluster2:b3/vol2-1'] },
    },
  };
}

/** A pool that has moved files of vol1 for a minute. */
function whileMoving(): SimulatedPool {
  const pool = createPool(twoVolumes(80));
  pass(pool, 10);
  finishRebalances(pool);
  pass(pool, 60);
  expect(planOf(pool, 'vol1')).toMatchObject({ status: 'running', plan: { goal: { kind: 'rebalance' } } });
  expect(movesIn(pool.cluster)).toMatchObject([{ status: 'running' }]);
  return pool;
}

function pass(pool: SimulatedPool, seconds: number): void {
  for (let second = 0; second < seconds; second += 1) {
    expect(countChanges(activate(pool, { policies }).orders)).toBeLessThan(2);
    pool.now += 1000;
  }
}

function planOf(pool: SimulatedPool, volume: string): PlanRecord | undefined {
  return [...pool.memory.plans.values()].find(
    ({ plan: { goal } }) => 'volume' in goal && goal.volume === volume,
  );
}

function fill(pool: SimulatedPool, disk: string): void {
  for (const disks of Object.values(pool.cluster.servers)) disks[disk] = { freePercent: 8 };
}

test('a volume that fills is expanded while the files of another one move, and both plans finish', () => {
  const pool = whileMoving();
  fill(pool, 'b3');
  pass(pool, 120);
  expect(pool.cluster.volumes.vol2?.bricks).toHaveLength(4);
  expect(planOf(pool, 'vol1')?.status).toBe('running');

  for (let task = 0; task < 2; task += 1) {
    finishRebalances(pool);
    pass(pool, 30);
  }
  expect([planOf(pool, 'vol1')?.status, planOf(pool, 'vol2')?.status]).toEqual(['done', 'done']);
});

test('the plan that moves files goes on only when no other order is out', () => {
  const pool = whileMoving();
  fill(pool, 'b3');
  pool.interfere = ({ step }) => (step.kind === 'add-brick' ? 'lost' : undefined);
  pass(pool, 60);
  expect(pool.orders.at(-1)?.step.kind).toBe('add-brick');

  finishRebalances(pool);
  pass(pool, 60);
  expect(pool.orders.at(-1)?.step.kind).toBe('add-brick');
});

test('a paused plan does not hold back the end of another one', () => {
  const pool = whileMoving();
  fill(pool, 'b3');
  pool.interfere = ({ step }) => (step.kind === 'add-brick' ? 'busy' : undefined);
  pass(pool, 10);
  const growth = planOf(pool, 'vol2');
  expect(growth?.status).toBe('running');
  const plans = new Map(pool.memory.plans);
  if (growth !== undefined) plans.set(growth.plan.id, { ...growth, status: 'paused' });
  pool.memory = { ...pool.memory, plans };
  finishRebalances(pool);
  pass(pool, 60);
  expect([planOf(pool, 'vol1')?.status, planOf(pool, 'vol2')?.status]).toEqual(['done', 'paused']);
});

test('a plan that cannot continue gives way after a minute, and finishes later', () => {
  const pool = createPool(twoVolumes(8));
  for (const disks of Object.values(pool.cluster.servers)) disks.b1 = { freePercent: 90 };
  pass(pool, 1);
  pool.cluster.volumes.vol2!.status = 'stopped';
  for (const disks of Object.values(pool.cluster.servers)) disks.b1 = { freePercent: 2 };
  pass(pool, 50);
  expect(planOf(pool, 'vol1')).toBeUndefined();
  pass(pool, 30);
  expect(pool.cluster.volumes.vol1?.rebalance?.status).toBe('started');

  pool.cluster.volumes.vol2!.status = 'started';
  for (let task = 0; task < 4; task += 1) {
    finishRebalances(pool);
    pass(pool, 10);
  }
  expect([planOf(pool, 'vol1')?.status, planOf(pool, 'vol2')?.status]).toEqual(['done', 'done']);
});

test.each<[string, PlanRequest]>([
  ['another change of the same volume', { kind: 'grow', volume: 'vol1' as VolumeName }],
  ['a change of the pool itself', { kind: 'retire', server: 'gluster1' as ServerName }],
])('%s waits for the files to be moved', (_, request) => {
  const pool = whileMoving();
  const preview = previewRequest(stateOf(pool, { policies }), request, pool.now);
  expect(JSON.stringify(preview)).toContain(`${planOf(pool, 'vol1')?.plan.id} is in progress`);
});

test('a second volume is rebalanced at the same time only in an emergency', () => {
  const pool = whileMoving();
  pool.cluster.volumes.vol2?.bricks.push('gluster1:b4/vol2-2', 'gluster2:b4/vol2-2');
  const rebalancing = planOf(pool, 'vol1')?.plan.id;
  const decisionWith = (freePercent: number) => {
    for (const disks of Object.values(pool.cluster.servers)) disks.b3 = { freePercent };
    pass(pool, 30);
    return activate(pool, { policies }).decisions.find(({ volume }) => volume === 'vol2');
  };
  expect(decisionWith(12)).toMatchObject({
    kind: 'waiting',
    sentence: `vol2 has 12.0% free in subvolume 1, below 20%; its rebalance starts when ${rebalancing} has ended`,
  });
  expect(decisionWith(2)?.kind).toBe('changing');
});

test('a step that is refused again and again lets another volume grow, and continues afterwards', () => {
  const pool = createPool(twoVolumes(80));
  pool.interfere = ({ step }) => (step.kind === 'set-option' && step.volume === 'vol1' ? 'busy' : undefined);
  pass(pool, 5);
  fill(pool, 'b3');
  pass(pool, 20);
  expect(planOf(pool, 'vol2')).toBeUndefined();
  pass(pool, 60);
  expect(pool.cluster.volumes.vol2?.bricks).toHaveLength(4);

  pool.interfere = () => undefined;
  pass(pool, 60);
  expect(pool.cluster.volumes.vol1?.rebalance?.status).toBe('started');
});

function cancelFirst(pool: SimulatedPool): void {
  const change = cancelPlan(stateOf(pool), planOf(pool, 'vol1')!.plan.id, 'ada', pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
}

test('a plan that cannot be stopped yet lets another volume grow, and ends afterwards', () => {
  const pool = whileMoving();
  pool.interfere = ({ step }) => (step.kind === 'stop-moves' ? 'busy' : undefined);
  cancelFirst(pool);
  fill(pool, 'b3');
  pass(pool, 20);
  expect(planOf(pool, 'vol2')).toBeUndefined();
  pass(pool, 60);
  expect(planOf(pool, 'vol1')?.status).toBe('stopping');
  expect(pool.cluster.volumes.vol2?.bricks).toHaveLength(4);

  pool.interfere = () => undefined;
  pass(pool, 60);
  expect(planOf(pool, 'vol1')?.status).toBe('cancelled');
});

test('a stop whose order may still run holds back other volumes', () => {
  const pool = whileMoving();
  pool.interfere = ({ step }) => (step.kind === 'stop-moves' ? 'lost' : undefined);
  cancelFirst(pool);
  fill(pool, 'b3');
  pass(pool, 140);
  expect(planOf(pool, 'vol2')).toBeUndefined();
});
