// What waits, and what goes on, while hosts have another release than the coordinator.

import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { whyAwaitsUpgrade } from '../../../../coordinator/core/execution/release-hold.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { version } from '../../../../shared/lib/version.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { fillingCluster, policies, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import {
  activate,
  createPool,
  finishRebalances,
  runToEnd,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';

const running = (agentVersion: string, ...servers: string[]): StateSpec => ({
  policies,
  change: (report: Report) => (servers.includes(report.server) ? { ...report, agentVersion } : report),
});
const outdated = (...servers: string[]) => running('0.3.0+20270104', ...servers);
const why = (servers: string) => `mortar-agent on ${servers} must first have the release of the coordinator`;
const withThird: ClusterSpec = { ...fillingCluster, servers: { ...fillingCluster.servers, gluster3: {} } };
const findingsIn = (spec: StateSpec) =>
  reconcile(buildState(withThird, spec), morning).findings.filter(({ code }) => code === 'versions-differ');

function passHours(pool: SimulatedPool, spec: StateSpec): void {
  for (let hour = 0; hour < 10; hour += 1) {
    activate(pool, spec);
    pool.now += pool.orders.at(-1)?.issuedAt === pool.now ? 1000 : hourMs;
    finishRebalances(pool);
  }
}

describe('a new plan', () => {
  test.each(['0.3.0', '99.0.0'])('waits for a member of release %s, even without a brick', (release) => {
    const { decisions, plans } = activate(createPool(withThird), running(release, 'gluster3'));
    expect([decisions[0]?.reasons, plans]).toEqual([[why('gluster3')], []]);
  });

  test('is not approved', () => {
    const pool = createPool(withThird);
    const proposing = { policies: { vol1: { ...autoPolicy, mode: 'plan' } } } as const;
    const { id, hash } = activate(pool, proposing).plans[0]!.plan;
    const state = stateOf(pool, { ...outdated('gluster3'), ...proposing });
    expect(approvePlan(state, { id, hash, who: 'ann' }, pool.now)).toMatchObject({
      sentence: expect.stringContaining(why('gluster3')),
    });
  });

  test('says why in its preview', () => {
    const state = buildState(withThird, outdated('gluster1', 'gluster3'));
    const preview = previewRequest(state, { kind: 'grow', volume: 'vol1' as VolumeName }, morning);
    expect(preview).toMatchObject({ decision: { reasons: [why('gluster1 and gluster3')] } });
  });

  test.each<[string, Partial<ClusterSpec>, StateSpec]>([
    ['another build of the release', {}, running(`${version}+other`, 'gluster1')],
    ['a server of another pool', { pools: [['gluster1', 'gluster2']] }, outdated('gluster3')],
    [
      'a host without glusterd',
      { pools: [['gluster1', 'gluster2']], withoutGlusterd: ['gluster3'] },
      outdated('gluster3'),
    ],
  ])('runs beside %s', (_, change, spec) => {
    expect(runToEnd(createPool({ ...withThird, ...change }), spec).status).toBe('done');
  });
});

describe('a plan under way', () => {
  test('waits for hours, says why, and ends after the last upgrade', () => {
    const pool = createPool(withThird);
    activate(pool, { policies });
    passHours(pool, outdated('gluster1', 'gluster3'));
    passHours(pool, outdated('gluster3'));
    expect(ordered(pool)).not.toContain('add-brick');
    expect(recordOf(pool).steps[2]?.message).toBe(`on hold: ${why('gluster3')}`);
    const { findings } = activate(pool, outdated('gluster3'));
    expect(findings.find(({ code }) => code === 'volume-low-on-space')).toMatchObject({
      sentence: expect.stringContaining('its plan waits for an upgrade'),
      remedy: expect.stringContaining('Upgrade'),
    });
    expect(runToEnd(pool, { policies }).status).toBe('done');
  });

  test('first fixes the layout of the bricks that it has added', () => {
    const pool = createPool({ ...withThird, volumes: { vol1: { ...withThird.volumes.vol1!, options: {} } } });
    while (!ordered(pool).includes('add-brick')) activate(pool, { policies });
    passHours(pool, outdated('gluster1', 'gluster2', 'gluster3'));
    expect(ordered(pool).slice(-3)).toEqual(['add-brick', 'set-option', 'fix-layout']);
    expect(recordOf(pool).steps.at(-1)).toMatchObject({
      attempts: 0,
      message: expect.stringMatching(/^on hold/),
    });
    expect(runToEnd(pool, { policies }).status).toBe('done');
  });

  test('neither searches nor commits a removal', () => {
    const pool = removalApproved();
    run(pool, 2);
    passHours(pool, { ...outdated('gluster2'), policies: { vol1: { mode: 'off' } } });
    expect(ordered(pool).at(-1)).toBe('rebalance');
    expect(recordOf(pool).steps[2]?.message).toBe(`on hold: ${why('gluster2')}`);
    expect(run(pool, 10).status).toBe('done');
  });

  test('can be cancelled, which stops its files from moving', () => {
    const pool = removalApproved();
    run(pool, 2);
    const spec = { ...outdated('gluster2'), policies: { vol1: { mode: 'off' } } } as const;
    const change = cancelPlan(stateOf(pool, spec), recordOf(pool).plan.id, 'ann', pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
    for (let turn = 0; turn < 10; turn += 1) {
      activate(pool, spec);
      pool.now += 60_000;
    }
    expect(ordered(pool)).toContain('remove-brick-stop');
  });

  test('is held by the server of its stop, whichever server its own step has', () => {
    const pool = removalApproved();
    run(pool, 2);
    const change = cancelPlan(stateOf(pool, { policies }), recordOf(pool).plan.id, 'ann', pool.now);
    if (!change.ok || !change.record.stop) throw new Error('the plan is not being stopped');
    const { stop } = change.record;
    const steps = stop.steps.map((step) => ({ ...step, server: 'gluster2' as typeof step.server }));
    const record = { ...change.record, stop: { ...stop, steps } };
    const holdBy = (server: string) =>
      whyAwaitsUpgrade(viewCluster(stateOf(pool, outdated(server)), pool.now), record);
    expect([holdBy('gluster1'), holdBy('gluster2')]).toEqual([null, expect.stringContaining('gluster2')]);
  });

  test('is not held by a server that is offline', () => {
    const pool = createPool(withThird);
    activate(pool, { policies });
    activate(pool, { ...outdated('gluster3'), silentMs: { gluster3: 60_000 } });
    expect(JSON.stringify(recordOf(pool).steps)).not.toContain('on hold');
  });

  test('waits for a server that goes offline as for any other, and the hold does not count', () => {
    const pool = createPool(withThird);
    activate(pool, { policies });
    passHours(pool, outdated('gluster2'));
    const statusAfter = (minutes: number) => {
      for (let minute = 0; minute < minutes; minute += 1) {
        activate(pool, { ...outdated('gluster2'), silentMs: { gluster2: 60_000 } });
        pool.now += 60_000;
      }
      return recordOf(pool).status;
    };
    expect([statusAfter(29), statusAfter(10)]).toEqual(['running', 'failed']);
    expect(recordOf(pool).message).toMatch(/^given up after 30 min.*gluster2/);
  });

  test('sees its add-brick and its layout to the end, but moves no files', () => {
    const pool = createPool(withThird);
    const moving = { policies: { vol1: { ...autoPolicy, rebalance: 'data' } } } as const;
    while (!ordered(pool).includes('add-brick')) activate(pool, moving);
    passHours(pool, { ...outdated('gluster1'), ...moving });
    const { plan, steps } = recordOf(pool);
    const held = steps.findIndex(({ status }) => status !== 'done');
    expect([plan.steps[held - 1]?.kind, plan.steps[held]?.kind, steps[held]?.message]).toEqual([
      'fix-layout',
      'rebalance',
      `on hold: ${why('gluster1')}`,
    ]);
    expect(runToEnd(pool, moving).status).toBe('done');
    expect(ordered(pool)).toContain('rebalance');
  });

  test('holds back no plan of another pool', () => {
    const vol2 = { ...fillingCluster.volumes.vol1!, bricks: ['gluster3:b1/vol2-1', 'gluster4:b1/vol2-1'] };
    const pool = createPool({
      servers: alikeServers(4, fillingCluster.servers.gluster1!),
      pools: [
        ['gluster1', 'gluster2'],
        ['gluster3', 'gluster4'],
      ],
      volumes: { ...fillingCluster.volumes, vol2 },
    });
    activate(pool, { policies });
    const { plan, status } = runToEnd(pool, {
      ...outdated('gluster2'),
      policies: { ...policies, vol2: autoPolicy },
    });
    expect([plan.goal, status]).toMatchObject([{ volume: 'vol2' }, 'done']);
  });

  test('waits for a ticket', () => {
    const pool = createPool(fillingCluster);
    activate(pool, { policies, change: ({ ticket: _, ...report }) => report });
    expect(pool.orders).toEqual([]);
    expect(recordOf(pool).steps[0]?.message).toBe('waiting: mortar-privileged on gluster1 does not respond');
  });
});

test('only the outdated server gets no chores', () => {
  const state = buildState(withThird, { ...outdated('gluster1'), rest: { chores: new Map() } });
  const sent = reconcile(state, morning).ordersToSend.map(({ step }) => `${step.kind} ${step.server}`);
  expect(sent).toEqual(['reclaim-space gluster2']);
});

test('an outage is judged as before', () => {
  const judge = (spec: StateSpec) => {
    const state = buildState(withThird, spec);
    const cluster = viewCluster(state, morning);
    return foreseeOutage(state, cluster, cluster.servers[1]!);
  };
  expect(judge(outdated('gluster1', 'gluster2', 'gluster3'))).toEqual(judge({ policies }));
});

test('a warning names the hosts, and the command that upgrades the older side', () => {
  expect(findingsIn(running(`${version}+other`, 'gluster1'))).toEqual([]);
  expect(findingsIn(outdated('gluster1', 'gluster3'))).toMatchObject([
    {
      severity: 'warning',
      sentence: expect.stringContaining('runs on gluster1 and gluster3'),
      command: { text: 'mortar server install' },
    },
  ]);
  expect(findingsIn(running('0.10.0', 'gluster1'))).toMatchObject([
    { command: { text: expect.stringContaining('mortar-coordinator') } },
  ]);
});
