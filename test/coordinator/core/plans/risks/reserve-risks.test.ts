// A storage.reserve that takes space from existing bricks is a risk of every plan that sets it, and no policy starts such a plan.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../../coordinator/core/decisions/approve-plan.ts';
import { findRisks } from '../../../../../coordinator/core/plans/risks/find-risks.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../../../shared/model/plan/risk.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import { reportingLost, withLostDisk } from '../../../../support/clusters/lost-disks.ts';
import { onRoots } from '../../../../support/clusters/root-disks.ts';
import { previewRepair, withFindings } from '../../../../support/plans/repairs.ts';
import {
  activate,
  createPool,
  runToEnd,
  type SimulatedPool,
  stateOf,
} from '../../../../support/plans/simulated-pool.ts';

const auto = { change: onRoots(), policies: { vol1: autoPolicy } };

/** Two subvolumes with 12% free, and a root slot on each server. */
function nearlyFull(reserve: string | null = null, disks: object = {}): ClusterSpec {
  const bricks = ['gluster1:b1/v1', 'gluster2:b1/v1', 'gluster1:b2/v2', 'gluster2:b2/v2'];
  return {
    servers: alikeServers(2, { b1: { freePercent: 12 }, b2: { freePercent: 12 }, root: {}, ...disks }),
    volumes: { vol1: { kind: 'replicate', members: 2, bricks, reserve } },
  };
}

function reserveRisk(risks: readonly Risk[] = []): string | undefined {
  return risks.find(({ code }) => code === 'reserve-raised')?.sentence;
}

function run(pool: SimulatedPool, spec: StateSpec = auto): PlanRecord[] {
  for (let turn = 0; turn < 5; turn += 1) {
    activate(pool, spec);
    pool.now += 200_000;
  }
  return [...pool.memory.plans.values()];
}

const rootBricks = ({ cluster }: SimulatedPool) =>
  cluster.volumes.vol1?.bricks.filter((each) => each.includes('root'));

describe('in mode auto, an expansion onto root slots', () => {
  test('waits for approval, and names the space that it takes', () => {
    const pool = createPool(nearlyFull());
    const [proposal, ...others] = run(pool);
    expect([proposal?.status, others, pool.orders]).toEqual(['proposed', [], []]);
    expect(reserveRisk(proposal?.plan.risks)).toMatch(
      /10%.* gluster1:\/bricks\/b1\/v1 .*from 11 GiB to 2 GiB/,
    );
    const { decisions, findings } = activate(pool, auto);
    expect(decisions[0]).toMatchObject({
      kind: 'proposed',
      sentence: expect.stringContaining('pending approval'),
    });
    expect(findings.map(({ remedy }) => remedy).join()).toContain(proposal!.plan.id);

    const change = approvePlan(stateOf(pool, auto), { ...proposal!.plan, who: 'ann' }, pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
    expect(runToEnd(pool, auto).status).toBe('done');
  });

  test('waits for approval in an emergency', () => {
    const spec = { ...auto, policies: { vol1: { ...autoPolicy, emergency: { freePercent: 15 } } } };
    expect(run(createPool(nearlyFull()), spec)).toMatchObject([{ status: 'proposed' }]);
  });

  test('waits for approval if an earlier version has proposed it without the risk', () => {
    const pool = createPool(nearlyFull());
    const [old] = run(pool, { change: onRoots() });
    const plans = new Map([[old!.plan.id, { ...old!, plan: { ...old!.plan, risks: [] } }]]);
    pool.memory = { ...pool.memory, plans };
    expect(run(pool)).toMatchObject([{ status: 'proposed' }]);
  });

  test('starts if the volume has the reserve already', () => {
    expect(run(createPool(nearlyFull('10')))[0]?.approvedBy).toBe('policy');
  });

  test('gives way to disks that are added later', () => {
    const pool = createPool(nearlyFull());
    run(pool);
    pool.cluster.servers = nearlyFull(null, { b3: {} }).servers;
    expect(run(pool).slice(0, 2)).toMatchObject([{ status: 'cancelled' }, { approvedBy: 'policy' }]);
    expect(rootBricks(pool)).toEqual([]);
  });

  test('does not hold back the disks that would be added with it', () => {
    const pool = createPool(nearlyFull(null, { b3: { sizeGiB: 60 } }));
    expect(run(pool)[0]?.approvedBy).toBe('policy');
    expect([pool.cluster.volumes.vol1?.bricks.length, rootBricks(pool)]).toEqual([6, []]);
  });
});

test.each([
  [null, 'proposed'],
  ['10', 'running'],
])('with the reserve %s, replace.auto onto a root slot is %s', (reserve, status) => {
  const lost = withLostDisk({ root: {} });
  const cluster = { ...lost, volumes: { vol1: { ...lost.volumes.vol1!, reserve } } };
  const spec: StateSpec = {
    change: (report) => onRoots()(reportingLost('failed')(report)),
    policies: { vol1: { replace: { auto: 'on', holdSeconds: 20 } } },
  };
  const plans = new Map<PlanRecord['plan']['id'], PlanRecord>();
  for (const now of [morning, morning + 20_000]) {
    const state = withFindings(buildState(cluster, { ...spec, now, rest: { plans: new Map(plans) } }), now);
    for (const record of reconcile(state, now).plans) plans.set(record.plan.id, record);
  }
  expect([...plans.values()]).toMatchObject([{ status }]);
});

test.each([
  ['copy', true],
  ['arbiter', false],
] as const)('a new %s on a root slot has the risk: %s', (add, hasRisk) => {
  const cluster: ClusterSpec = {
    servers: { ...alikeServers(2, { b1: { freePercent: 60 } }), gluster3: { root: {} } },
    volumes: {
      vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/v', 'gluster2:b1/v'], reserve: null },
    },
  };
  const { plan } = previewRepair(buildState(cluster, { change: onRoots() }), 'two-copies', 'vol1', { add });
  expect(plan?.steps.map(({ kind }) => kind)).toContain('add-copies');
  expect(reserveRisk(plan?.risks) !== undefined).toBe(hasRisk);
});

test.each([
  [null, '10', /from 11 GiB to 2 GiB/],
  [null, '20GB', /from 11 GiB to 0 B/],
  ['10', '5', /^none$/],
  [null, '1', /^none$/],
])('changing the option from %s to %s has the risk %s', (reserve, value, sentence) => {
  const state = buildState(nearlyFull(reserve));
  const cluster = viewCluster(state, morning);
  const { name, id } = cluster.volumes[0]!.volume;
  const step = {
    kind: 'set-option',
    server: 'gluster1',
    volume: name,
    volumeId: id,
    option: 'storage.reserve',
    value,
  };
  expect(reserveRisk(findRisks([step as Step], cluster, state)) ?? 'none').toMatch(sentence);
});
