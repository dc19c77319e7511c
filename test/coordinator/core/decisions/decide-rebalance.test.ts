// One subvolume is full and others have space: a rebalance is proposed or carried out, or the decision says why not.
import { describe, expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { present } from '../../../../shared/lib/assert.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  policyWith,
} from '../../../support/clusters/cluster-builder.ts';
import { decide, noSpare, uneven } from '../../../support/plans/decided-growth.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
} from '../../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../../support/reports/moves.ts';

const dayMs = 86_400_000;
const balance = autoBalance;
const plan = policyWith({ balance });
const auto: Policy = { ...autoPolicy, balance };

test.each<[string, ClusterSpec, Policy, string, string | undefined]>([
  ['is proposed in mode plan', uneven(12, 90), plan, 'proposed', 'rebalance'],
  ['is carried out in mode auto', uneven(12, 90), auto, 'changing', 'rebalance'],
  [
    'is proposed in mode auto if moves need approval',
    uneven(3, 90),
    { ...auto, balance: { ...balance, mode: 'plan' } },
    'proposed',
    'rebalance',
  ],
  ['is not planned if the policy says so', uneven(12, 90), policyWith({}), 'nothing-to-do', undefined],
  ['is not planned for a small gain', uneven(17, 30), plan, 'nothing-to-do', undefined],
  ['gives way to new bricks if the volume as a whole lacks space', uneven(5, 30), plan, 'proposed', 'grow'],
  ['is the next best where there are no new bricks', uneven(5, 30, noSpare), plan, 'proposed', 'rebalance'],
  ['comes for a small gain before writes fail', uneven(3, 9, noSpare), plan, 'proposed', 'rebalance'],
  ['comes for no gain at all in no case', uneven(3, 4, noSpare), plan, 'no-room', undefined],
  [
    'is not planned where it would be needless at once',
    uneven(2.1, 4.3, noSpare),
    plan,
    'no-room',
    undefined,
  ],
  [
    'gives way to a filesystem that can grow where it is',
    {
      ...uneven(12, 90),
      servers: alikeServers(2, { b1: { freePercent: 12, deviceGiB: 200 }, b2: { freePercent: 90 }, b3: {} }),
    },
    plan,
    'proposed',
    'grow',
  ],
])('a rebalance %s', (_, cluster, policy, kind, goal) => {
  const conclusion = decide(cluster, policy);
  expect([conclusion.decision.kind, conclusion.plan?.goal.kind]).toEqual([kind, goal]);
});

test('a filesystem that can grow where it is waits for the maintenance window', () => {
  const cluster = {
    ...uneven(12, 90),
    servers: alikeServers(2, { b1: { freePercent: 12, deviceGiB: 200 }, b2: { freePercent: 90 }, b3: {} }),
  };
  const window = { days: ['sun'], from: '02:00', to: '04:00' } as const;
  const { decision } = decide(cluster, { ...auto, window: { ...window, days: [...window.days] } });
  expect(decision).toMatchObject({ kind: 'waiting', sentence: expect.stringMatching('maintenance window') });
});

test('the plan names the alternatives that were considered', () => {
  const rebalance = decide(uneven(12, 90), plan).plan;
  expect(rebalance?.reasons).toContain('no filesystem can be expanded in place');
  expect(rebalance?.reasons).toContainEqual(
    expect.stringMatching(/^no new bricks: its subvolumes together have 51\.0% free/),
  );
  const growth = decide(uneven(5, 30), plan).plan;
  expect(growth?.reasons).toContainEqual(
    'a rebalance alone is not planned: the volume as a whole has 17.5% free, below 20%',
  );
  expect(growth?.steps.at(-2)?.kind).toBe('rebalance');
});

describe('over time', () => {
  const policies = { vol1: auto };
  /** Carries out what is decided; each move says that it moved `bytes`. */
  function runPlans(pool: SimulatedPool, bytes: number): void {
    for (let turn = 0; turn < 8; turn += 1) {
      activate(pool, { policies });
      changeMoves(pool.cluster, { bytes });
      finishRebalances(pool);
      pool.now += 1000;
    }
  }
  /** Runs the first plan to its end; its files have moved as expected then if it `helps`. */
  function rebalanced(helps: boolean, bytes = 39 * 1024 ** 3): SimulatedPool {
    const pool = createPool(uneven(12, 90));
    runPlans(pool, bytes);
    expect(recordOf(pool)).toMatchObject({ status: 'done', approvedBy: 'policy' });
    if (helps) pool.cluster.servers = uneven(51, 51).servers;
    return pool;
  }
  const plansAfter = (pool: SimulatedPool, days: number): PlanRecord[] => {
    pool.now = morning + days * dayMs;
    activate(pool, { policies });
    return [...pool.memory.plans.values()];
  };

  test('a volume that is balanced stays as it is', () => {
    expect(plansAfter(rebalanced(true), 30)).toHaveLength(1);
  });

  test('the next rebalance waits for the interval, even if the last one did not help', () => {
    const pool = rebalanced(false);
    expect(plansAfter(pool, 6)).toHaveLength(1);
    expect(plansAfter(pool, 8)).toHaveLength(2);
  });

  test('no other one is planned if the last one could move next to nothing, until there are new bricks', () => {
    const pool = rebalanced(false, 2 * 1024 ** 3);
    expect(plansAfter(pool, 30)).toHaveLength(1);
    expect(activate(pool, { policies }).decisions[0]?.reasons).toEqual([
      'no rebalance: the last rebalance moved only 2 GiB of 39 GiB: the other files are in use, or where the layout has them',
    ]);
    pool.cluster.volumes.vol1!.bricks.push('gluster1:b3/vol1-3', 'gluster2:b3/vol1-3');
    expect(plansAfter(pool, 31)).toHaveLength(2);
  });

  test.each([
    ['no more if next to nothing moves', 1024 ** 3, false],
    ['as long as files move', 40 * 1024 ** 3, true],
  ])('an emergency cuts the interval short %s', (_, bytes, isRepeated) => {
    const pool = rebalanced(false);
    pool.cluster.servers = uneven(3, 90).servers;
    activate(pool, { policies });
    pool.now += 11_000;
    runPlans(pool, bytes);
    const rebalances = plansAfter(pool, 1).filter(({ plan }) => plan.goal.kind === 'rebalance');
    expect(Math.min(rebalances.length, 3)).toBe(isRepeated ? 3 : 2);
  });

  test('the next plan waits until the bricks have freed the space of the moved files', () => {
    const pool = rebalanced(false);
    pool.cluster.servers = uneven(6, 30).servers;
    pool.now = recordOf(pool).endedAt! + 4_999;
    expect(activate(pool, { policies }).decisions[0]?.sentence).toMatch(/free space after its rebalance$/);
    pool.now += 1;
    expect(activate(pool, { policies }).decisions[0]?.kind).toBe('growing');
  });

  test('an expansion moves files however short ago the last rebalance was', () => {
    const pool = rebalanced(false);
    pool.cluster.servers = uneven(6, 30).servers;
    const [, growth] = plansAfter(pool, 1);
    expect(growth?.plan).toMatchObject({ goal: { kind: 'grow' } });
    expect(growth?.plan.steps.at(-2)?.kind).toBe('rebalance');
  });

  test.each([
    [
      'a rebalance that a person cancelled is not proposed again for a week',
      false,
      'To propose it now: mortar volume rebalance vol1',
    ],
    ['a cancelled fix-layout does not prevent a rebalance', true, 'below 20%'],
  ])('%s', (_, isLayoutOnly, words) => {
    const [pool, spec] = [createPool(uneven(12, 90)), { policies: { vol1: plan } }];
    activate(pool, spec);
    const { plan: written, ...proposed } = recordOf(pool);
    const goal = { ...written.goal, isLayoutOnly } as PlanRecord['plan']['goal'];
    const ended = { status: 'cancelled', cancelledBy: 'ann', endedAt: pool.now } as const;
    const record = { ...proposed, ...ended, plan: { ...written, goal } };
    pool.memory = { ...pool.memory, plans: new Map([[written.id, record]]) };
    pool.now += 6 * dayMs;
    expect(activate(pool, spec).decisions[0]?.sentence).toContain(words);
    pool.now += 2 * dayMs;
    expect(activate(pool, spec).decisions[0]?.kind).toBe('proposed');
  });
});

test('the policy does not start a rebalance that waits for approval at a speed of its own', () => {
  const request = { kind: 'rebalance', volume: 'vol1' as VolumeName, isLayoutOnly: false } as const;
  const state = buildState(uneven(12, 90), { policies: { vol1: plan } });
  const found = previewRequest(state, { ...request, throttle: 'aggressive' }, morning);
  const asked = present('plan' in found ? found.plan : null, 'a plan');
  const rest = { plans: new Map([[asked.id, proposePlan(asked, 'ann')]]) };
  expect(decide(uneven(12, 90), plan, { rest }).plan?.id).toBe(asked.id);
  const started = decide(uneven(12, 90), auto, { rest });
  expect(started.isAuto).toBe(true);
  expect(started.plan?.goal).toMatchObject({ kind: 'rebalance', throttle: null });
});

test('one full subvolume of many is relieved, although few bytes move', () => {
  const count = 60;
  const disks = Array.from({ length: count }, (_, at) => [`b${at + 1}`, { freePercent: at === 0 ? 0 : 50 }]);
  const bricks = disks.flatMap(([disk]) => [1, 2].map((server) => `gluster${server}:${disk}/vol1`));
  const { decision } = decide(
    {
      servers: alikeServers(2, Object.fromEntries(disks)),
      volumes: { vol1: { kind: 'replicate', members: 2, bricks } },
    },
    auto,
  );
  expect(decision.kind).toBe('changing');
});

test('a full subvolume is relieved while its expansion waits for the maintenance window', () => {
  const window = { days: ['sun' as const], from: '02:00', to: '04:00' };
  const always = {
    days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as (typeof window.days)[number][],
    ...{ from: '00:00', to: '23:59' },
  };
  const policy = { ...auto, window, balance: { ...balance, window: always } };
  const rest = { emergencySince: new Map([['vol1' as VolumeName, morning - 60_000]]) };
  const { decision } = decide(uneven(0.5, 32), policy, { rest });
  expect(decision.kind).toBe('changing');
  expect(decision.reasons).toContainEqual(
    expect.stringMatching(/^no expansion now: waiting for its maintenance window/),
  );
});

test('a full subvolume gets new bricks if the last rebalance could not relieve it', () => {
  const useless = present(decide(uneven(12, 90), auto).plan, 'a rebalance');
  const proposed = proposePlan(useless);
  const record: PlanRecord = {
    ...proposed,
    ...{ status: 'done', endedAt: morning - 30 * dayMs },
    steps: proposed.steps.map((step) => ({ ...step, status: 'done', attempts: 1, movedBytes: 1 })),
  };
  const rest = {
    plans: new Map([[useless.id, record]]),
    emergencySince: new Map([['vol1' as VolumeName, morning - 60_000]]),
  };
  const { plan: growth } = decide(uneven(0, 80), auto, { rest });
  expect(growth?.goal.kind).toBe('grow');
  expect(growth?.steps.at(-2)?.kind).toBe('rebalance');
});

describe('a subvolume without free inodes', () => {
  const withInodes = (first: number, second: number): ClusterSpec => ({
    ...uneven(50, 50),
    servers: alikeServers(2, {
      b1: { freePercent: 50, freeInodesPercent: first },
      b2: { freePercent: 50, freeInodesPercent: second },
      b3: {},
    }),
  });

  test('is relieved by a rebalance if the others have enough', () => {
    expect(decide(withInodes(1, 90), auto).plan?.goal.kind).toBe('rebalance');
  });

  test('is relieved at the end of an expansion otherwise', () => {
    const { plan: growth } = decide(withInodes(1, 8), auto);
    expect([growth?.goal.kind, growth?.steps.at(-2)?.kind]).toEqual(['grow', 'rebalance']);
  });
});
