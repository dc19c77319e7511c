// A rebalance would free space, but is not planned now: the decision and the findings name the command that requests it.
import { describe, expect, test } from 'vitest';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import {
  autoBalance,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  type PolicyChange,
} from '../../../support/clusters/cluster-builder.ts';
import { noSpare, uneven } from '../../../support/plans/decided-growth.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  activate,
  createPool,
  finishRebalances,
  type SimulatedPool,
} from '../../../support/plans/simulated-pool.ts';

import { difference, scrubbed, scrubResult } from '../../../support/reports/scrub-results.ts';

const balance = autoBalance;
const window = { days: ['sun' as const], from: '02:00', to: '04:00' };
const limits = { maxBricks: 4, maxSizeBytes: null, maxGrowthsPerDay: 4 };
const command = 'mortar volume rebalance vol1';

test.each<[string, object, PolicyChange, string, string]>([
  [
    'no slot is free, and its window is closed',
    noSpare,
    { mode: 'auto', limits: { ...limits, maxBricks: 9 }, balance: { ...balance, window } },
    'no-room-to-grow',
    'waiting for its maintenance window',
  ],
  [
    'no slot is free, and its policy prevents it',
    noSpare,
    { balance: { ...balance, mode: 'off' } },
    'no-room-to-grow',
    'balance.mode=off',
  ],
  [
    'a limit is reached, and its window is closed',
    {},
    { mode: 'auto', limits, balance: { ...balance, window } },
    'limit-reached',
    'waiting for its maintenance window',
  ],
])('%s', (_, spare, policy, code, why) => {
  const state = buildState(uneven(4, 30, spare), { policies: { vol1: policy } });
  const { decisions, findings } = reconcile(state, morning);
  expect(decisions[0]?.reasons).toEqual(
    expect.arrayContaining([expect.stringContaining(command), expect.stringContaining(why)]),
  );
  const remedies = findings.filter((finding) => [code, 'volume-full'].includes(finding.code));
  expect(remedies.map(({ remedy }) => remedy)).toEqual([
    expect.stringContaining(command),
    expect.stringContaining(command),
  ]);
});

test.each<[string, object, PolicyChange]>([
  ['no-room-to-grow', noSpare, { balance }],
  ['limit-reached', {}, { balance, limits }],
])('if a rebalance would not help, low space is traced to %s', (code, spare, policy) => {
  const { findings } = reconcile(buildState(uneven(3, 4, spare), { policies: { vol1: policy } }), morning);
  const advice = findings.filter(({ remedy }) => remedy.endsWith(`Run: mortar findings ${code} vol1`));
  expect(advice.map((finding) => finding.code)).toEqual(['volume-full']);
  expect(findings.map((finding) => finding.code)).toContain(code);
});

test('no rebalance is named if it would free no space', () => {
  const state = buildState(uneven(3, 4, noSpare), { policies: { vol1: { balance } } });
  const { decisions, findings } = reconcile(state, morning);
  expect(findings.map(({ code }) => code)).toContain('no-room-to-grow');
  expect(JSON.stringify([decisions, findings])).not.toContain(command);
});

describe('after an operator has cancelled the move of files', () => {
  const minuteMs = 60_000;
  const dayMs = 24 * 60 * minuteMs;
  const auto: PolicyChange = { ...autoPolicy, balance };

  function run(pool: SimulatedPool, policy: PolicyChange, turns = 12): ReturnType<typeof activate> {
    for (let turn = 1; turn < turns; turn += 1) {
      activate(pool, { policies: { vol1: policy } });
      pool.now += 1000;
    }
    return activate(pool, { policies: { vol1: policy } });
  }

  /** Returns a pool whose first plan, with that goal, was cancelled while it moved files. */
  function cancelled(cluster: ClusterSpec, goal: string): SimulatedPool {
    const pool = createPool(cluster);
    run(pool, auto);
    finishRebalances(pool);
    run(pool, auto);
    const { plan, steps } = recordOf(pool);
    expect([plan.goal.kind, steps[plan.steps.findIndex(({ kind }) => kind === 'rebalance')]?.status]).toEqual(
      [goal, 'ordered'],
    );
    const state = buildState(pool.cluster, { now: pool.now, rest: pool.memory });
    const change = cancelPlan(state, plan.id, 'ann', pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
    run(pool, auto);
    expect(recordOf(pool)).toMatchObject({ status: 'cancelled', cancelledBy: 'ann' });
    return pool;
  }

  const later = ({ memory }: SimulatedPool): PlanRecord | undefined => [...memory.plans.values()][1];

  test.each([
    ['a rebalance', uneven(12, 90), 'rebalance'],
    ['an expansion', uneven(5, 30), 'grow'],
  ])('that belonged to %s, none is planned for a week', (_, cluster, goal) => {
    const pool = cancelled(cluster, goal);
    pool.cluster.servers = uneven(12, 90).servers;
    pool.now += 6 * dayMs;
    const { decisions } = run(pool, auto);
    expect(decisions[0]).toMatchObject({ kind: 'waiting', sentence: expect.stringContaining(command) });
    expect(decisions[0]?.sentence).toContain('was cancelled by ann');
    expect(later(pool)).toBeUndefined();
    pool.now += 2 * dayMs;
    run(pool, auto);
    expect(later(pool)).toMatchObject({ status: 'running', plan: { goal: { kind: 'rebalance' } } });
  });

  test.each<[string, PolicyChange, string]>([
    ['starts in mode auto', auto, 'running'],
    ['is proposed in mode plan', { balance }, 'proposed'],
    ['is proposed if moves need approval', { ...auto, balance: { ...balance, mode: 'plan' } }, 'proposed'],
  ])('with a subvolume that is nearly full, the next one %s after an hour', (_, policy, status) => {
    const pool = cancelled(uneven(3, 90), 'rebalance');
    pool.now += 58 * minuteMs;
    const { findings } = run(pool, policy);
    expect(later(pool)).toBeUndefined();
    expect(findings.find(({ code }) => code === 'volume-full')).toMatchObject({
      cause: expect.stringContaining('cancelled'),
      remedy: expect.stringContaining(command),
    });
    pool.now += 2 * minuteMs;
    run(pool, policy);
    expect(later(pool)).toMatchObject({ status, plan: { goal: { kind: 'rebalance' } } });
  });

  test('a subvolume that becomes nearly full days later is relieved after ten seconds', () => {
    const pool = cancelled(uneven(12, 90), 'rebalance');
    pool.now += 3 * dayMs;
    pool.cluster.servers = uneven(3, 90).servers;
    run(pool, auto, 9);
    expect(later(pool)).toBeUndefined();
    run(pool, auto, 4);
    expect(later(pool)?.status).toBe('running');
  });
});

test('no rebalance starts by policy while copies differ', () => {
  const policy: PolicyChange = { mode: 'auto', limits: { ...limits, maxBricks: 9 }, balance };
  const state = buildState(uneven(4, 30, noSpare), { policies: { vol1: policy } });
  const kindOf = (differences: ReturnType<typeof difference>[]) =>
    reconcile(scrubbed(state, { result: scrubResult({ differences }) }), morning).decisions[0]?.kind;
  expect(kindOf([])).toBe('changing');
  expect(kindOf([difference('/a')])).toBe('no-room');
});
