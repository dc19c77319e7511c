// Whether a server can go down: what would become unreadable or read-only, what would be interrupted, and who mounts from it.
import { expect, test } from 'vitest';
import { serverNamed } from '../../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { beginMaintenance } from '../../../../coordinator/core/maintenance/follow-maintenance.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { HostName, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';

const on = (...servers: number[]) => servers.map((n) => `gluster${n}:b1/films`);
const replica3: VolumeSpec = { kind: 'replicate', members: 3, bricks: on(1, 2, 3) };
const pair = (options: VolumeSpec['options'] = {}): VolumeSpec => ({
  ...{ kind: 'replicate', members: 2, bricks: on(1, 2) },
  options,
});
const clusterWith = (films: VolumeSpec, down: string[] = []): ClusterSpec => {
  const servers = alikeServers(4, { b1: {} });
  for (const name of down) servers[name] = { b1: { isDown: true } };
  return { servers, volumes: { films } };
};

function foresee(cluster: ClusterSpec, spec: StateSpec = {}, name = 'gluster2') {
  const state = buildState(cluster, spec);
  const view = viewCluster(state, morning);
  return foreseeOutage(state, view, serverNamed(view, name as HostName)!);
}

const healing = onServer('gluster1', ({ bricks }) => ({
  bricks: {
    kind: 'seen',
    seenAt: morning,
    value: seenValue(bricks).map((each) => ({ ...each, pendingHeals: 7 })),
  },
}));

const restarted = onServer('gluster1', ({ bricks }) => ({
  bricks: {
    kind: 'seen',
    seenAt: morning,
    value: seenValue(bricks).map((each) => ({ ...each, pendingHeals: 0, lingeringHeals: null })),
  },
}));

test('a server whose own brick has just started can go offline again', () => {
  expect(foresee(clusterWith(replica3), { change: restarted }, 'gluster1').obstacles).toEqual([]);
});

test.each<[string, ClusterSpec, StateSpec, RegExp]>([
  [
    'files without another copy',
    clusterWith({ kind: 'distribute', bricks: on(1, 2) }),
    {},
    /^the files in subvolume 2 of films would become unreadable: 0 of 1 bricks would be up$/,
  ],
  [
    'a replica 3 that has lost a copy already',
    clusterWith(replica3, ['gluster3']),
    {},
    /^subvolume 1 of films would go offline: 1 of 3 bricks would be up, and its quorum needs 2$/,
  ],
  [
    'a disperse 2+1 that has lost a brick already',
    clusterWith({ kind: 'disperse', members: 3, redundancy: 1, bricks: on(1, 2, 3) }, ['gluster3']),
    {},
    /^the files in subvolume 1 of films would become unreadable: 1 of 3 bricks would be up$/,
  ],
  [
    'a replica 2 whose writes need both copies',
    clusterWith(pair({ 'cluster.quorum-type': 'fixed', 'cluster.quorum-count': '2' })),
    {},
    /^subvolume 1 of films would go offline: 1 of 2 bricks would be up, and its quorum needs 2$/,
  ],
  [
    'the first brick of a replica 2 with automatic quorum',
    clusterWith({ ...pair({ 'cluster.quorum-type': 'auto' }), bricks: on(2, 1) }),
    {},
    /^subvolume 1 of films would go offline: 1 of 2 bricks would be up, and its quorum needs 2$/,
  ],
  [
    'a disperse 2+1 whose writes need all bricks',
    clusterWith({
      ...{ kind: 'disperse', members: 3, redundancy: 1, bricks: on(1, 2, 3) },
      options: { 'disperse.quorum-count': '3' },
    }),
    {},
    /^subvolume 1 of films would become read-only: 2 of 3 bricks would be up, and writing needs 3$/,
  ],
  [
    'an offline agent, which cannot tell what must be healed from here',
    clusterWith(pair()),
    { silentMs: { gluster2: 90_000 } },
    /^the number of pending heals on gluster2:\/bricks\/b1\/films is unknown$/,
  ],
  [
    'pending heals',
    clusterWith(replica3),
    { change: healing },
    /^subvolume 1 of films has pending heals on gluster1:\/bricks\/b1\/films$/,
  ],
  [
    'a replica that has just started, before the others have counted what it missed',
    clusterWith(replica3),
    { change: restarted },
    /^gluster1:\S+ may have pending heals/,
  ],
  [
    'a brick of a disperse 2+1 that has just started',
    clusterWith({ kind: 'disperse', members: 3, redundancy: 1, bricks: on(1, 2, 3) }),
    { change: restarted },
    /^gluster1:\S+ may have pending heals/,
  ],
  [
    'files that are being moved',
    clusterWith({ ...replica3, rebalance: { status: 'started' } }),
    {},
    /^files of films are being moved between its bricks$/,
  ],
  [
    'a server quorum that would be lost',
    clusterWith({ ...replica3, options: { 'cluster.server-quorum-type': 'server' } }),
    { silentMs: { gluster4: 90_000 } },
    /^GlusterFS would stop the bricks of films on gluster1 and gluster3: 2 of 4 servers would be connected, and the server quorum needs 3$/,
  ],
])('%s keeps it up', (_, cluster, spec, sentence) => {
  expect(foresee(cluster, spec).obstacles).toEqual([expect.stringMatching(sentence)]);
});

test('subvolumes that are degraded in the same way share one sentence', () => {
  const bricks = [...on(1, 2, 3), ...[1, 2, 3].map((n) => `gluster${n}:b2/films`)];
  const cluster = {
    servers: alikeServers(3, { b1: {}, b2: {} }),
    volumes: { films: { ...replica3, bricks } },
  };
  expect(foresee(cluster).effects).toEqual([
    'while gluster2 is offline, films will be degraded: subvolumes 1 and 2 will each have 2 of 3 bricks up; a subvolume that loses one more goes offline',
    expect.stringContaining('forgets its file locks'),
  ]);
});

test('a server that can be spared may go, and it says what that means', () => {
  expect(foresee(clusterWith(replica3))).toEqual({
    obstacles: [],
    effects: [
      'while gluster2 is offline, films will be degraded: subvolume 1 will have 2 of 3 bricks up; a subvolume that loses one more goes offline',
      expect.stringContaining('forgets its file locks'),
    ],
  });
  expect(foresee(clusterWith(replica3), {}, 'gluster4')).toEqual({ obstacles: [], effects: [] });
});

test('no second server may go while another one is in maintenance', () => {
  const intent = { maintenance: { server: 'gluster1' } } as State['intent'];
  expect(foresee(clusterWith(replica3), { rest: { intent } }).obstacles).toEqual([
    'gluster1 is in maintenance and may go offline at any moment',
  ]);
});

test('the second brick of a replica 2 with automatic quorum may go', () => {
  expect(foresee(clusterWith(pair({ 'cluster.quorum-type': 'auto' }))).obstacles).toEqual([]);
});

test('clients of shares that reach them through it are named', () => {
  const declared = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
  const photos = { name: 'photos', volume: 'films', size: 1024 ** 3, allow: [], nfs: true, keys: [] };
  const effectsWith = (gateways: DeclaredCluster, addresses: string[] = []): string[] => {
    const spec = declaring(gateways);
    const own = onServer('gluster2', () => ({
      addresses: { kind: 'seen', seenAt: morning, value: addresses },
    }));
    return foresee(clusterWith(replica3), {
      ...{ ...spec, change: (report) => own(spec.change?.(report) ?? report) },
      rest: { ...spec.rest, shares: [photos as unknown as Share] },
    }).effects.slice(1, -1);
  };
  const [one, two] = ['gluster2', 'gluster1'] as ServerName[];
  expect(effectsWith({ ...declared, nfs: { gateways: [one!] } })).toEqual([
    'NFS clients of photos that mounted from gluster2 will have no access until gluster2 is online again',
  ]);
  const both = { ...declared, nfs: { gateways: [one!, two!], address: '10.0.0.9/24' } };
  expect(effectsWith(both, ['10.0.0.2', '10.0.0.9'])).toEqual([
    'NFS clients of photos will pause for a few seconds, until another gateway has the address 10.0.0.9',
  ]);
  expect(effectsWith(both, ['10.0.0.2'])[0]).toMatch(/^NFS clients of photos that mounted from gluster2 /);
  expect(effectsWith({ ...declared, s3: { gateway: one!, port: 8080 } })).toEqual([
    'S3 and Swift clients of photos will have no access until gluster2 is online again',
  ]);
});

test('clients that mounted from it are named', () => {
  const change = onServer('gluster4', () => ({
    mounts: {
      kind: 'seen',
      seenAt: morning,
      value: [sampleMount({ source: 'gluster2:/films', isOwn: false })],
    },
  }));
  const { obstacles, effects } = foresee(clusterWith(replica3), { change });
  expect(obstacles).toEqual([]);
  expect(effects[1]).toMatch(
    /^gluster4 mounted from gluster2: these mounts will continue to work, but while it is offline, new ones will fail/,
  );
});

test('an accepted outage does not cover a volume that only lacks a brick', () => {
  const request = { limitMs: 1, reason: null, by: 'ann', total: 1, allowOutage: ['films' as VolumeName] };
  const maintenance = beginMaintenance(['gluster2' as ServerName], request, morning);
  const rest = { intent: { ...defaultClusterIntent, maintenance } };
  const { obstacles } = foresee(clusterWith(replica3), { ...bricksOn('gluster1', { isUp: false }), rest });
  expect(obstacles).toContainEqual(expect.stringContaining('subvolume 1 of films would go offline'));
});
