// "What exists only here?": the answers for bricks, volumes and snapshots, and what follows when an answer changes.

import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { approvePlan, startPlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { differencesFrom, findStakes } from '../../../../coordinator/core/plans/risks/find-stakes.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Goal } from '../../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { type Loss, lossOf, type Stake } from '../../../../shared/model/plan/stake.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { reportingLost } from '../../../support/clusters/lost-disks.ts';
import { snapshotFrom, stateWithSnapshots } from '../../../support/clusters/volume-snapshots.ts';
import { withDeleted } from '../../../support/plans/deleted-volume.ts';
import { removalApproved } from '../../../support/plans/removal-in-flight.ts';
import {
  brick,
  bricksOn,
  data,
  dead,
  planFor,
  preview,
  quiet,
  replica,
  third,
  withDeadDisk,
} from '../../../support/plans/replacement-cases.ts';
import { recordIn, run, started } from '../../../support/plans/running-replacement.ts';
import { createPool, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';

const volume = 'vol1' as VolumeName;
const pair = replica({ gluster1: data, gluster2: dead }, 2);
const unread = (server: string, lastKnown?: object) => bricksOn(server, { pendingHeals: null, lastKnown });
const lastHad = (pendingHeals: number) => unread('gluster3', { pendingHeals, files: 500 });
const lossesIn = ({ stakes = [] }: Plan) => stakes.flatMap(({ losses }) => losses);
const replacements = ({ orders }: SimulatedPool) =>
  orders.filter(({ step }) => step.kind === 'replace-brick');
const stored = (record: PlanRecord): Pick<State, 'plans'> => ({ plans: new Map([[record.plan.id, record]]) });
const planWith = (spec: StateSpec): Plan => preview(withDeadDisk, third, spec).plan!;

function running(plan: Plan, who: string): SimulatedPool {
  const pool = createPool(withDeadDisk);
  pool.memory = { ...pool.memory, ...stored(startPlan(proposePlan(plan), who, morning)) };
  return pool;
}

function planOf(state: State, request: Parameters<typeof previewRequest>[1]): Plan {
  const found = previewRequest(state, request, morning);
  if ('notFound' in found || found.plan === null) throw new Error(JSON.stringify(found));
  return found.plan;
}

describe('a replacement', () => {
  test('names the copies that remain', () => {
    expect(planFor(withDeadDisk, third).stakes).toEqual([
      {
        subject: 'gluster3:/bricks/b1/vol1-1',
        survivors: ['gluster1:/bricks/b1/vol1-1', 'gluster2:/bricks/b1/vol1-1'],
        writers: [],
        losses: [],
      },
    ]);
  });

  test('has the last known pending heals as a risk, and in its hash', () => {
    const plan = planWith(lastHad(7));
    expect(plan.risks?.[0]).toEqual({
      code: 'unhealed-data-lost',
      sentence: expect.stringContaining('(about 500 files and directories) last reported 7 pending heals'),
    });
    expect(plan.hash).not.toBe(planWith(lastHad(0)).hash);
  });

  test('counts a brick that was never read as lost, unless each write has reached another brick', () => {
    expect(lossesIn(preview(pair, brick('gluster2'), unread('gluster2')).plan!)).toMatchObject([
      { code: 'unhealed-data-lost', files: null },
    ]);
    expect(lossesIn(planWith(unread('gluster3')))).toEqual([]);
    const options = { 'cluster.quorum-type': 'none' };
    const withoutQuorum = { ...withDeadDisk, volumes: { vol1: { ...withDeadDisk.volumes.vol1, options } } };
    expect(lossesIn(preview(withoutQuorum, third, unread('gluster3')).plan!)).toHaveLength(1);
  });

  test('is not approved with a loss that it has not shown, and a new plan shows it', () => {
    const plan = planWith({});
    const later = { ...quiet, ...lastHad(7), rest: stored(proposePlan(plan, 'ann')) };
    expect(approvePlan(buildState(withDeadDisk, later), { ...plan, who: 'ann' }, morning)).toMatchObject({
      ok: false,
      sentence: expect.stringContaining('more is at stake than the plan has shown'),
    });
    expect(lossesIn(planWith(later))).toHaveLength(1);
  });

  test('ends if a loss appears before the first attempt', () => {
    const pool = started();
    expect(run(pool, 4, lastHad(7))).toMatchObject({
      status: 'failed',
      message: expect.stringContaining('7 pending heals'),
    });
    expect(replacements(pool)).toEqual([]);
  });

  test('ends if a loss appears before a retry', () => {
    const pool = started();
    pool.interfere = ({ step }) => (step.kind === 'replace-brick' ? 'busy' : undefined);
    run(pool, 6);
    const { length } = replacements(pool);
    expect([recordIn(pool).status, length > 0]).toEqual(['running', true]);
    expect(run(pool, 10, lastHad(7)).status).toBe('failed');
    expect(replacements(pool)).toHaveLength(length);
  });

  test.each([
    ['ann', 7, 1],
    ['ann', 3, 1],
    ['ann', 8, 0],
    ['policy', 7, 0],
  ])('with a loss of 7 files that %s has approved, and %i now, gets %i orders', (who, now, orders) => {
    const pool = running(planWith(lastHad(7)), who);
    run(pool, 3, lastHad(now));
    expect(replacements(pool)).toHaveLength(orders);
  });

  test('that has shown no stakes accepts no loss, whatever its risks', () => {
    const { stakes: _, ...plan } = planWith(lastHad(7));
    const pool = running(plan, 'ann');
    run(pool, 3, lastHad(7));
    expect(replacements(pool)).toEqual([]);
  });

  test('waits with a doubt about the other bricks, and ends only if that lasts', () => {
    const marked = bricksOn('gluster1', { pendingHeals: 9, lingeringHeals: 9 }).change!;
    const ahead: StateSpec = { change: (report) => marked(reportingLost('failed')(report)) };
    const [passing, lasting] = [started(), started()];
    for (const pool of [passing, lasting]) expect(run(pool, 4, ahead).status).toBe('running');
    run(passing, 1);
    lasting.now += 90_000;
    expect(run(lasting, 1, ahead).status).toBe('failed');
    expect([replacements(passing).length, replacements(lasting).length]).toEqual([1, 0]);
  });
});

describe('an answer', () => {
  const loss: Loss = { code: 'only-copy-lost', sentence: 'a is lost', name: 'a', files: 2, bytes: 10 };
  const shown: Stake = { subject: 'x', survivors: ['b', 'c'], writers: ['web1'], losses: [loss] };
  const compare = (now: Partial<Stake>) =>
    differencesFrom({ stakes: [shown] } as Plan, [{ ...shown, ...now }]).map(({ sentence }) => sentence);

  test.each<[Partial<Stake>, string]>([
    [{ survivors: ['b'] }, 'no copy of x is known on c any more'],
    [{ writers: ['web2'] }, 'x is now in use by web2'],
    [{ losses: [{ ...loss, name: 'other' }] }, 'a is lost'],
    [{ losses: [{ ...loss, bytes: 11 }] }, 'a is lost'],
    [{ losses: [{ ...loss, files: null }] }, 'a is lost'],
    [{ subject: 'y', writers: [] }, 'a is lost'],
  ])('is worse with %j', (now, sentence) => expect(compare(now)).toEqual([sentence]));

  test('may improve', () =>
    expect(compare({ survivors: ['b', 'c', 'd'], writers: [], losses: [] })).toEqual([]));
});

test('a snapshot that is activated after the approval is not deleted', () => {
  const snapshot = snapshotFrom(0, { isScheduled: false });
  const policies = { vol1: { mode: 'off' } } as const;
  const plan = planOf(stateWithSnapshots([snapshot], { policies }), {
    kind: 'delete-snapshot',
    volume,
    snapshot: snapshot.name,
  });
  const rest = stored(startPlan(proposePlan(plan), 'ann', morning));
  const activate = (isActive: boolean) =>
    reconcile(stateWithSnapshots([{ ...snapshot, isActive }], { policies, rest }), morning);
  expect(activate(false).orders).toHaveLength(1);
  expect(activate(true)).toMatchObject({ orders: [], plans: [{ status: 'failed' }] });
});

test('a purge names the number of files that the volume had at its deletion', () => {
  const cluster = replica(alikeServers(2, data), 2);
  const held = (server: string) => bricksOn(server, { held: [0, 1, 2, 9, 42] }).change!;
  const before = buildState(cluster, { change: (report) => held('gluster1')(held('gluster2')(report)) });
  const [deletion] = withDeleted(before, 'vol1').plans.values();
  const after = buildState(
    { ...cluster, volumes: {} },
    { rest: stored({ ...deletion!, startedAt: morning }) },
  );
  expect(planOf(after, { kind: 'purge-volume', volume, formerId: null }).risks).toEqual([
    { code: 'files-deleted', sentence: expect.stringContaining('vol1 (about 42 files and directories)') },
  ]);
});

test('the removal of a disk names the files of a deleted volume on it', () => {
  const state = withDeleted(buildState({ servers: alikeServers(2, data), volumes: {} }), 'old');
  const names = (mountPoint: string) => {
    const step = {
      kind: 'provide-disk',
      server: 'gluster1',
      name: 'd1',
      mountPoint,
      sizeBytes: null,
    } as Step;
    return findStakes([step], viewCluster(state, morning), state)[0]?.losses.map(({ name }) => name);
  };
  expect([names('/bricks/b1'), names('/bricks/b2')]).toEqual([['d1', 'gluster1:/bricks/b1/old'], ['d1']]);
});

test('a removal of bricks loses nothing, unless they are not searched', () => {
  const pool = removalApproved();
  const { plan } = recordIn(pool);
  const state = stateOf(pool);
  const unsearched = plan.steps.filter(({ kind }) => kind !== 'check-emptied');
  expect(plan.stakes).toMatchObject([{ survivors: ['the other subvolumes of vol1'], losses: [] }]);
  expect(findStakes(unsearched, viewCluster(state, morning), state)).toMatchObject([
    { losses: [{ code: 'only-copy-lost' }] },
  ]);
});

test('deleted files are part of the hash, unless the goal asks for that', () => {
  const stakes = [
    { subject: 'x', survivors: [], writers: [], losses: lossOf('files-deleted', '/a', 'a is lost') },
  ];
  const isHashed = (goal: Goal) => hashPlan({ goal, steps: [], stakes }) !== hashPlan({ goal, steps: [] });
  expect([isHashed({ kind: 'repair' } as Goal), isHashed({ kind: 'purge-volume' } as Goal)]).toEqual([
    true,
    false,
  ]);
});
