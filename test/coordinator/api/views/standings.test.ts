// States that depend on more than the object itself.

import { expect, test } from 'vitest';
import { viewConfiguration } from '../../../../coordinator/api/views/configuration-view.ts';
import { listedDisks, viewDisk } from '../../../../coordinator/api/views/disk-view.ts';
import { viewMounts } from '../../../../coordinator/api/views/mount-view.ts';
import { planStanding } from '../../../../coordinator/api/views/plan-standing.ts';
import { listPlan } from '../../../../coordinator/api/views/plan-view.ts';
import { type ShareView, shareStanding } from '../../../../coordinator/api/views/share-view.ts';
import { noteOn } from '../../../../coordinator/columns/places.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { withStep } from '../../../../coordinator/core/execution/step-progress.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { emptyCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { seenDisk } from '../../../support/clusters/seen-disks.ts';
import { fixLayout, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { removalApproved } from '../../../support/plans/removal-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';

const server = 'gluster1' as ServerName;
const seen = <T>(value: T) => ({ kind: 'seen', seenAt: morning, value }) as const;
const oneServer = (change: (sections: Report['sections']) => object, rest: Partial<State> = {}) =>
  buildState(
    { servers: alikeServers(1, { b1: {} }), volumes: {} },
    { change: onServer(server, change), rest },
  );

const readyShare = {
  state: 'ready',
  volume: 'films',
  nfsProblem: null,
  s3: null,
  usedBytes: 0,
  sizeBytes: GiB,
} as ShareView;

function volumeWith(
  { isUp = true, ...other }: { isUp?: boolean; status?: string },
  silentMs: Record<string, number>,
) {
  const films = {
    kind: 'replicate',
    members: 3,
    bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`),
    ...(other as object),
  } as const;
  const change = (report: Report) =>
    onServer(report.server, ({ bricks }) => ({
      bricks: seen(seenValue(bricks).map((each) => ({ ...each, isUp }))),
    }))(report);
  const state = buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: { films } },
    { silentMs, change },
  );
  return viewCluster(state, morning).volumes[0];
}

test('a plan whose next step waits is not running, and one whose step goes on is not paused', () => {
  const { pool } = poolAt(fixLayout);
  const [record, state] = [recordOf(pool), stateOf(pool)];
  const shown = (plan: PlanRecord) => planStanding(plan, { state, cluster: viewCluster(state, pool.now) });
  const waiting = withStep(record, fixLayout, { status: 'waiting', message: 'waiting for the window' });
  expect(shown(record)).toMatchObject({ word: 'running', severity: 'busy' });
  expect(shown(waiting)).toMatchObject({ word: 'waiting', reason: 'step 4: waiting for the window' });
  expect(shown({ ...record, status: 'paused' }).word).toBe('pausing');
  expect(shown({ ...waiting, status: 'paused' }).word).toBe('paused');
});

test('a move that a freeze has stopped is waiting, and has no speed', () => {
  const pool = removalApproved();
  const at = recordOf(pool).plan.steps.findIndex(({ kind }) => kind === 'rebalance');
  const moving = { status: 'ordered', orderedAt: pool.now - 60_000, attempts: 1 } as const;
  const steps = recordOf(pool).steps.map((step, index) =>
    index < at ? { ...step, status: 'done' as const } : index === at ? { ...step, ...moving } : step,
  );
  const state = stateOf(pool, { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } });
  const { standing, job } = listPlan(
    { ...recordOf(pool), steps },
    { state, cluster: viewCluster(state, pool.now) },
  );
  expect(standing).toMatchObject({ word: 'waiting', reason: expect.stringContaining('frozen') });
  expect(job?.bytesPerSecond ?? null).toBeNull();
});

test.each([
  ['applied', 'mounted', 'applied', 'good'],
  ['applied', 'refused', 'incomplete', 'warning'],
  ['refused', 'mounted', 'refused', 'critical'],
])('a configuration whose mounts are %s, with one that is %s, is %s', (part, mount, word, severity) => {
  const hash = 'a'.repeat(64);
  const mounts = {
    state: part,
    problem: null,
    mounts: [{ at: '/mnt', volume: 'films', state: mount, reason: null }],
  };
  const configurations = new Map([
    [server, { server, generation: 1, hash }],
  ]) as unknown as State['configurations'];
  const state = oneServer(() => ({ configuration: seen({ generation: 1, hash, parts: { mounts } }) }), {
    configurations,
  });
  expect(viewConfiguration(server, state, viewCluster(state, morning), [])?.standing).toMatchObject({
    word,
    severity,
  });
});

test('a disk that has just become a slot is not blank, although the inventory still says so', () => {
  const disk = { device: '/dev/sdb', serial: null, state: 'mounted' };
  const state = oneServer(({ slots }) => ({
    slots: seen(seenValue(slots).map((slot) => ({ ...slot, disk }))),
    inventory: seen([seenDisk('sdb'), seenDisk('sdc')]),
  }));
  const cluster = viewCluster(state, morning);
  expect(cluster.servers.flatMap(listedDisks).map((each) => viewDisk(each, cluster, state).use)).toEqual([
    'slot',
    'blank',
  ]);
});

test('a disk and a mount that are declared say so before their agents know them', () => {
  const declared = {
    ...emptyCluster,
    servers: [{ name: server, disks: [{ device: '/dev/sdb', mount: '/bricks/a' }] }],
    mounts: [{ volume: 'films', on: ['web1'], at: '/mnt/films', options: [] }],
  };
  const state = oneServer(() => ({ inventory: seen([seenDisk('sdb'), seenDisk('sdc')]) }), {
    declaration: { cluster: declared as never, changedAt: 0 },
  });
  const cluster = viewCluster(state, morning);
  const disks = cluster.servers.flatMap(listedDisks).map((each) => viewDisk(each, cluster, state));
  expect(disks.map((disk) => [disk.use, disk.slots, noteOn(disk)])).toEqual([
    ['slot', ['/bricks/a'], 'declared, waits to be formatted'],
    ['blank', [], null],
  ]);
  expect(viewMounts({ state, cluster })).toMatchObject([
    { machine: 'web1', standing: { word: 'waiting', reason: 'no agent has reported from web1' } },
  ]);
});

test.each([
  [{}, {}, 'ready', 'good'],
  [{ status: 'stopped' }, {}, 'stopped', 'quiet'],
  [{}, { gluster1: 600_000, gluster2: 600_000 }, 'unknown', 'quiet'],
  [{ isUp: false }, {}, 'offline', 'critical'],
])('a share is no better than its volume: %j %j', (other, silentMs, word, severity) => {
  expect(shareStanding(readyShare, volumeWith(other, silentMs))).toMatchObject({ word, severity });
});
