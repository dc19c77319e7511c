// A live server whose bricks cannot be spared while others take their place: a new subvolume joins before the old one leaves.
import { describe, expect, test } from 'vitest';
import { approvePlan, checkPlan, startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { cancel, run } from '../../../support/plans/removal-in-flight.ts';
import { activate, createPool, finishRebalances, stateOf } from '../../../support/plans/simulated-pool.ts';

const off: StateSpec = { policies: { vol1: { mode: 'off' } } };
const options = { 'cluster.lookup-optimize': 'off' };
const bricksOn = (...servers: number[]) => servers.map((n) => `gluster${n}:b1/vol1-1`);
const shapes: Record<string, VolumeSpec> = {
  'disperse 2+1': { kind: 'disperse', members: 3, redundancy: 1, bricks: bricksOn(1, 2, 3), options },
  'replica 2': { kind: 'replicate', members: 2, bricks: bricksOn(2, 3), options },
  'replica 2 with an arbiter': { kind: 'arbiter', members: 3, bricks: bricksOn(3, 1, 2), options },
};
const poolOf = (vol1: VolumeSpec, b2 = { freePercent: 95 }): ClusterSpec => ({
  servers: alikeServers(5, { b1: { freePercent: 40 }, b2 }),
  volumes: { vol1 },
});

function preview(cluster: ClusterSpec, spec = off) {
  const request = { kind: 'retire', server: 'gluster3' as ServerName } as const;
  const found = previewRequest(buildState(cluster, spec), request, morning);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

test.each(Object.entries(shapes))('%s never has fewer copies', (_, volume) => {
  const cluster = poolOf(volume);
  const { plan, decision } = preview(cluster);
  expect(decision.reasons).toEqual(plan?.reasons);
  const size = volume.members ?? 0;
  const checks = Array(size).fill('check-emptied');
  expect(plan?.steps.map(({ kind }) => kind)).toEqual([
    ...Array(size).fill('make-brick-directory'),
    ...[
      'add-brick',
      'fix-layout',
      'remove-brick-start',
      'rebalance',
      ...checks,
      'remove-brick-commit',
      ...checks,
    ],
    'detach-peer',
  ]);
  const pool = createPool(cluster);
  pool.memory = { ...pool.memory, plans: new Map([[plan!.id, proposePlan(plan!)]]) };
  activate(pool, off);
  const change = approvePlan(stateOf(pool, off), { id: plan!.id, hash: plan!.hash, who: 'ann' }, pool.now);
  if (!change.ok) throw new Error(change.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[plan!.id, change.record]]) };
  for (let turn = 0; turn < 30; turn += 1) {
    activate(pool, off);
    const isCommitted = pool.orders.some(({ step }) => step.kind === 'remove-brick-commit');
    const { bricks = [] } = pool.cluster.volumes.vol1 ?? {};
    expect(bricks.length % size).toBe(0);
    expect(volume.bricks.every((brick) => bricks.includes(brick))).toBe(!isCommitted);
    pool.now += 1000;
    finishRebalances(pool);
  }
  expect([...pool.memory.plans.values()][0]).toMatchObject({ status: 'done', message: null });
  expect(pool.cluster.volumes.vol1?.bricks.join()).not.toContain('gluster3');
  expect(Object.keys(pool.cluster.servers)).not.toContain('gluster3');
});

test('without room for a whole subvolume it says so', () => {
  const { decision } = preview(poolOf(shapes['disperse 2+1']!, { freePercent: 5 }));
  expect(decision.kind).toBe('no-room');
  expect(decision.reasons[0]).toMatch(/^subvolume 1 of vol1 needs a new subvolume first: /);
});

test('clients find the files that have moved: lookup-optimize is turned off first', () => {
  const { decision, plan } = preview(poolOf({ ...shapes['disperse 2+1']!, options: {} }));
  expect(decision.kind).toBe('proposed');
  expect(plan?.steps.filter(({ kind }) => ['set-option', 'remove-brick-start'].includes(kind))).toMatchObject(
    [{ option: 'cluster.lookup-optimize', value: 'off' }, { kind: 'remove-brick-start' }],
  );
});

test('a retirement that is cancelled during its second move stops that move', () => {
  const full = { b1: { freePercent: 8 }, b2: { freePercent: 8 } };
  const servers = alikeServers(5, { ...full, b3: { freePercent: 98 }, b4: { freePercent: 98 } });
  const vol2 = { ...shapes['replica 2']!, bricks: ['gluster2:b2/vol2-1', 'gluster3:b2/vol2-1'] };
  const cluster: ClusterSpec = { servers, volumes: { vol1: shapes['replica 2']!, vol2 } };
  const { plan } = preview(cluster);
  const pool = createPool(cluster);
  pool.memory = {
    ...pool.memory,
    plans: new Map([[plan!.id, startPlan(proposePlan(plan!), 'ann', pool.now)]]),
  };
  const ordered = (kind: Step['kind']) => pool.orders.filter(({ step }) => step.kind === kind).length;
  for (let turn = 0; turn < 60 && ordered('remove-brick-start') < 2; turn += 1) {
    finishRebalances(pool);
    run(pool, 1, 1000, off);
  }
  cancel(pool);
  expect(run(pool, 20, 1000, off).status).toBe('cancelled');
  expect(ordered('remove-brick-stop')).toBe(1);
  const marks = ['vol1', 'vol2'].map((name) => pool.cluster.volumes[name]?.options?.['user.mortar-leaving']);
  expect(marks).toEqual(['none', 'none']);
});

describe('a retirement that is repeated', () => {
  type Pool = ReturnType<typeof createPool>;
  const again = (pool: Pool) => preview(pool.cluster, { ...off, rest: { plans: pool.memory.plans } });
  const addsBricks = (pool: Pool) => again(pool).plan?.steps.some(({ kind }) => kind === 'add-brick');

  function start(pool: Pool): Plan {
    const { plan, decision } = again(pool);
    expect(decision).toMatchObject({ kind: 'proposed' });
    pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(plan!.id, proposePlan(plan!)) };
    const change = approvePlan(stateOf(pool, off), { ...plan!, who: 'ann' }, pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(plan!.id, change.record) };
    return plan!;
  }

  function cancelledAfter(turns: number, cluster = poolOf(shapes['replica 2']!)): Pool {
    const pool = createPool(cluster);
    start(pool);
    run(pool, turns);
    cancel(pool);
    expect(run(pool, 10).status).toBe('cancelled');
    return pool;
  }

  const twoSets: ClusterSpec = {
    servers: alikeServers(5, { b1: { freePercent: 70 }, b2: { freePercent: 70 }, b3: {}, b4: {} }),
    volumes: {
      vol1: { ...shapes['replica 2']!, bricks: [...bricksOn(2, 3), 'gluster3:b2/x', 'gluster4:b2/x'] },
    },
  };

  test.each([
    ...Object.entries(shapes).map(([name, volume]) => [name, poolOf(volume)] as const),
    ['two subvolumes', twoSets] as const,
  ])('ends with as many bricks as before the first attempt: %s', (_, cluster) => {
    const count = cluster.volumes?.vol1?.bricks.length;
    const pool = cancelledAfter(6, cluster);
    const plan = start(pool);
    expect(plan.reasons.join()).toMatch(/retire-gluster3-\S+ has already added a subvolume/);
    expect(plan.steps[plan.steps.findLastIndex(({ kind }) => kind === 'remove-brick-start') - 1]?.kind).toBe(
      'fix-layout',
    );
    expect(plan.after.bricks).toBe(count);
    for (let turn = 0; turn < 60; turn += 1) {
      run(pool, 1, 1000, off);
      finishRebalances(pool);
    }
    expect(pool.memory.plans.get(plan.id)).toMatchObject({ status: 'done', message: null });
    expect(pool.cluster.volumes.vol1?.bricks.length).toBe(count);
    expect(pool.cluster.volumes.vol1?.bricks.join()).not.toContain('gluster3');
  });

  test('does not take an expansion onto the same places for its own subvolume', () => {
    const pool = cancelledAfter(0);
    pool.cluster.volumes.vol1!.bricks = cancelledAfter(6).cluster.volumes.vol1!.bricks;
    expect(addsBricks(pool)).toBe(true);
  });

  test('adds another subvolume if the volume needs one by now, unless no slot is left', () => {
    const pool = cancelledAfter(6);
    const servers = Object.values(pool.cluster.servers);
    for (const disks of servers) disks.b2 = { freePercent: 70 };
    expect(addsBricks(pool)).toBe(true);
    const used = pool.cluster.volumes.vol1!.bricks.join();
    for (const [name, disks] of Object.entries(pool.cluster.servers))
      if (!used.includes(`${name}:b2`)) disks.b2 = { freePercent: 5 };
    expect(addsBricks(pool)).toBe(false);
  });

  test('is refused by the judge once the files no longer fit', () => {
    const pool = cancelledAfter(6);
    const { plan } = again(pool);
    for (const disks of Object.values(pool.cluster.servers)) disks.b2 = { freePercent: 30 };
    const view = viewCluster(buildState(pool.cluster), morning);
    expect(checkPlan(plan!, view, () => defaultPolicy)).toEqual([
      { law: 10, sentence: expect.stringContaining('subvolume 2 would have 0.0% free') },
    ]);
  });
});

test('the judge refuses a removal without a successor, a brick that is not looked through, and one that stays', () => {
  const cluster = poolOf(shapes['disperse 2+1']!);
  const good = preview(cluster).plan!;
  const judge = (steps: Plan['steps']): string =>
    checkPlan(
      { ...good, steps, hash: hashPlan({ goal: good.goal, steps }) },
      viewCluster(buildState(cluster), morning),
      () => defaultPolicy,
    )
      .map(({ law, sentence }) => `${law} ${sentence}`)
      .join('\n');
  const without = (kind: Step['kind']) => good.steps.filter((step) => step.kind !== kind);
  expect(judge(good.steps)).toBe('');
  expect(judge(without('add-brick'))).toMatch(/^form/m);
  expect(judge(without('rebalance'))).toMatch(/^form/m);
  const busy = good.steps.map(
    (step): Step => (step.kind === 'rebalance' ? { ...step, takesBusy: true } : step),
  );
  expect(judge(busy)).toMatch(/^form/m);
  expect(judge(without('check-emptied'))).toMatch(/^form/m);
  expect(judge(without('remove-brick-commit'))).toMatch(/^form/m);
  const partly = good.steps.map((step) =>
    step.kind === 'remove-brick-start' || step.kind === 'remove-brick-commit'
      ? { ...step, bricks: [step.bricks[0]!, step.bricks[0]!, step.bricks[2]!] }
      : step,
  );
  expect(judge(partly)).toMatch(/^10 the bricks that go are not one whole subvolume of vol1/m);
});
