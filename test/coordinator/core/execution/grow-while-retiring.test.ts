// While a server is retired, its bricks heal elsewhere for hours. Meanwhile a volume that fills is expanded, also if the retirement has yet
// to move one of its bricks.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  type ClusterSpec,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { countChanges } from '../../../support/plans/count-changes.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';
import { healing } from '../../../support/reports/section-changes.ts';

const policies = { vol1: autoPolicy, vol2: autoPolicy };
const healingVol1: StateSpec = { policies, change: healing('vol1') };

/** Two volumes on three of four servers. Each server also has a free disk. */
const cluster: ClusterSpec = {
  servers: alikeServers(4, { b1: {}, b2: {}, b3: {} }),
  volumes: {
    vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 4].map((n) => `gluster${n}:b1/vol1-1`) },
    vol2: { kind: 'replicate', members: 3, bricks: [1, 2, 4].map((n) => `gluster${n}:b2/vol2-1`) },
  },
};

function pass(pool: SimulatedPool, seconds: number, spec: StateSpec): void {
  for (let second = 0; second < seconds; second += 1) {
    expect(countChanges(activate(pool, spec).orders)).toBeLessThan(2);
    pool.now += 1000;
    finishRebalances(pool);
  }
}

function fill(pool: SimulatedPool, disk: string): void {
  const { servers } = pool.cluster;
  for (const name of ['gluster1', 'gluster2', 'gluster4'])
    servers[name] = { ...servers[name], [disk]: { freePercent: 8 } };
}

function planFor(pool: SimulatedPool, kind: string): PlanRecord | undefined {
  return [...pool.memory.plans.values()].find(({ plan: { goal } }) => goal.kind === kind);
}

/** The retirement of gluster4 has replaced a brick of vol1, which heals. */
function whileHealing(): SimulatedPool {
  const pool = createPool(cluster);
  const request = { kind: 'retire', server: 'gluster4' as ServerName } as const;
  const preview = previewRequest(stateOf(pool, { policies }), request, pool.now);
  if ('notFound' in preview || preview.plan === null) throw new Error(JSON.stringify(preview));
  const { plan } = preview;
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
  const change = approvePlan(
    stateOf(pool, { policies }),
    { id: plan.id, hash: plan.hash, who: 'ann' },
    pool.now,
  );
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
  pass(pool, 2, { policies });
  // Between two reminders, so that no order is under way.
  pass(pool, 35, healingVol1);
  expect(pool.orders.at(-1)?.step).toMatchObject({ kind: 'heal', volume: 'vol1' });
  return pool;
}

test('a volume that fills is expanded before its own brick moves, and the server still leaves', () => {
  const pool = whileHealing();
  fill(pool, 'b2');
  pass(pool, 90, healingVol1);
  expect(planFor(pool, 'grow')).toMatchObject({ status: 'done', plan: { goal: { volume: 'vol2' } } });
  const added = pool.cluster.volumes.vol2?.bricks.slice(3);
  expect(added).toHaveLength(3);
  expect(added?.join()).not.toContain('gluster4');
  expect(planFor(pool, 'retire')?.status).toBe('running');

  pass(pool, 90, { policies });
  expect(planFor(pool, 'retire')).toMatchObject({ status: 'done', message: null });
  expect(Object.keys(pool.cluster.servers)).not.toContain('gluster4');
  expect(pool.cluster.volumes.vol2?.bricks).toHaveLength(6);
});

test('the volume whose brick heals is expanded, too', () => {
  const pool = whileHealing();
  fill(pool, 'b1');
  pass(pool, 90, { policies, change: healing('vol1', 'gluster3') });
  expect(planFor(pool, 'grow')).toMatchObject({ status: 'done', plan: { goal: { volume: 'vol1' } } });
  pass(pool, 90, { policies });
  expect(planFor(pool, 'retire')).toMatchObject({ status: 'done', message: null });
});

test('the retirement expects the added bricks even if the clock was set back before the expansion', () => {
  const pool = whileHealing();
  pool.now -= 60_000;
  fill(pool, 'b2');
  pass(pool, 20, { ...healingVol1, rest: { steadySince: pool.now } });
  expect(planFor(pool, 'grow')?.status).toBe('done');
  pass(pool, 120, { policies });
  // Servers refuse an order with another number.
  const moved = pool.orders.find(({ step }) => step.kind === 'replace-brick' && step.volume === 'vol2');
  expect(moved?.step).toMatchObject({ brickCount: 6 });
  expect(planFor(pool, 'retire')).toMatchObject({ status: 'done', message: null });
});

test('the retirement leaves a volume alone while it is expanded, and holds back no others', () => {
  const pool = whileHealing();
  fill(pool, 'b2');
  pool.interfere = ({ step }) => (step.kind === 'fix-layout' ? 'busy' : undefined);
  pass(pool, 20, healingVol1);
  expect(planFor(pool, 'grow')?.status).toBe('running');
  pass(pool, 40, { policies });
  const moved = pool.orders.filter(({ step }) => step.kind === 'replace-brick' && step.volume === 'vol2');
  expect(moved).toEqual([]);
  pool.interfere = () => undefined;
  pass(pool, 200, { policies });
  expect(planFor(pool, 'retire')?.status).toBe('done');
});

test('a full subvolume is relieved without waiting for the retirement', () => {
  const pool = whileHealing();
  pool.cluster.volumes.vol2?.bricks.push(...[1, 2, 3].map((n) => `gluster${n}:b3/vol2-2`));
  for (const disks of Object.values(pool.cluster.servers)) disks.b2 = { ...disks.b2, freePercent: 12 };
  const vol2 = { ...autoPolicy, balance: autoBalance };
  const { decisions } = activate(pool, { ...healingVol1, policies: { vol1: autoPolicy, vol2 } });
  expect(decisions.find(({ volume }) => volume === 'vol2')).toMatchObject({ kind: 'changing' });
  expect(planFor(pool, 'rebalance')?.status).toBe('running');
});

test('a brick of a volume in which the retirement has work left is not replaced', () => {
  const pool = whileHealing();
  const request = {
    kind: 'replace-brick',
    volume: 'vol2' as VolumeName,
    brick: { host: 'gluster1', path: '/bricks/b2/vol2-1' },
    onto: null,
  };
  const preview = previewRequest(stateOf(pool, healingVol1), request as never, pool.now);
  expect(JSON.stringify(preview)).toContain(`${planFor(pool, 'retire')?.plan.id} is in progress`);
});
