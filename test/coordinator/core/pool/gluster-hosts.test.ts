// Probes, findings, gates, the maintenance check and the export follow the hosts that GlusterFS uses.

import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { declaredWork } from '../../../../coordinator/core/declared/declared-work.ts';
import { exportCluster } from '../../../../coordinator/core/declared/export-cluster.ts';
import { closedPoolGates } from '../../../../coordinator/core/gates/pool-gates.ts';
import { conditionOf } from '../../../../coordinator/core/health/volume-condition.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { brickHost } from '../../../../coordinator/core/pool/brick-host.ts';
import { makeRoster } from '../../../../coordinator/core/pool/mesh/make-roster.ts';
import { poolOf } from '../../../../coordinator/core/pool/pool.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { atOnce } from '../../../../shared/lib/in-parts.ts';
import { declarationProblems } from '../../../../shared/model/declared/declaration-problems.ts';
import { storageHostOf } from '../../../../shared/model/declared/storage-network.ts';
import { morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import {
  type NetworkLayout,
  type NetworkSpec,
  networkLayouts,
  stateInLayout,
} from '../../../support/clusters/network-layouts.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { sampleMount } from '../../../support/reports/sample-mount.ts';
import { gluster } from '../../../support/reports/section-changes.ts';
import { seenAt } from '../../../support/reports/seen-at.ts';

const seen = seenAt(morning);
const viewOf = (state: State) => viewCluster(state, morning);
const conditionIn = (state: State) => conditionOf(viewOf(state).volumes[0]!)?.kind;

function causesIn(state: State): string[] {
  return reconcile(state, morning)
    .findings.filter(({ code, causedBy }) => causedBy === undefined && code !== 'two-copies')
    .map(({ code, sentence }) => `${code}: ${sentence}`);
}

function closedGates(state: State): string[] {
  const cluster = viewOf(state);
  const members = poolOf(cluster, cluster.volumes[0]!);
  return closedPoolGates({ cluster, members, names: members.map(({ name }) => name) });
}

function obstaclesFor(number: number, state: State): readonly string[] {
  const cluster = viewOf(state);
  return foreseeOutage(state, cluster, cluster.servers[number - 1]!).obstacles;
}

/** The servers with these numbers reach only each other. */
const apart =
  (...numbers: number[]): ChangeReading =>
  (from, to) =>
    numbers.includes(Number(from.at(-1))) === numbers.includes(Number(to.at(-1))) ? {} : unreachable();
const noName = { ...unreachable(), result: 'no-name' as const, address: null };

describe.each(Object.keys(networkLayouts) as NetworkLayout[])('a pool with %s', (layout) => {
  const { host, address } = networkLayouts[layout];
  const hosts = [1, 2, 3].map((number) => `${host}${number}`);

  test('is probed by these hosts, and is healthy', () => {
    const state = stateInLayout(layout);
    expect(makeRoster(viewOf(state), 1).servers.flatMap((server) => server.hosts ?? server.name)).toEqual(
      hosts,
    );
    expect([...causesIn(state), ...closedGates(state), ...obstaclesFor(2, state)]).toEqual([]);
  });

  test('is exported as it is', () => {
    const state = stateInLayout(layout);
    const { cluster, omissions } = exportCluster(null, viewOf(state));
    expect(cluster.servers.map(storageHostOf)).toEqual(hosts);
    expect(cluster.servers[0]?.address).toBe(layout === 'IPv6 addresses' ? 'fd00::1' : '10.0.0.1');
    const declared = { ...state, declaration: { cluster, changedAt: 0 } };
    expect([
      ...omissions,
      ...declarationProblems(cluster),
      ...atOnce(declaredWork(declared, viewOf(declared))),
    ]).toEqual([]);
  });

  test('does not count a brick that is cut off', () => {
    const state = stateInLayout(layout, { reading: apart(3) });
    expect(conditionIn(state)).toBe('degraded');
    expect(obstaclesFor(2, state)).toEqual([expect.stringContaining(`gluster1 cannot reach ${host}3:`)]);
    expect(obstaclesFor(3, state)).toEqual([]);
    expect(causesIn(state)).toEqual([expect.stringMatching(/^network-split: gluster3 is cut off/)]);
  });

  describe.each([2, 3])('of %i servers has one cause after a change of an address', (count) => {
    const change = onServer('gluster2', () => ({ addresses: seen([`${address}9`]) }));
    test.each<[string, ChangeReading]>([
      ['within the network', (_, to) => (to === 'gluster2' ? unreachable() : {})],
      ['to another network', apart(2)],
      ['which another host has taken', (_, to) => (to === 'gluster2' ? { result: 'refused' } : {})],
    ])('%s', (_, reading) => {
      expect(causesIn(stateInLayout(layout, { count, change, reading }))).toEqual([
        expect.stringContaining(
          `address-changed: gluster2 now has ${address}9, but its peers and bricks use ${address}2`,
        ),
      ]);
    });
  });
});

test('a server behind NAT has not changed its address', () => {
  const change = onServer('gluster2', () => ({ addresses: seen(['172.16.0.2']) }));
  expect(causesIn(stateInLayout('own names', { change, reading: apart(3) }))).toEqual([
    expect.stringMatching(/^network-split: gluster3/),
  ]);
});

test.each<[string, NetworkSpec, string]>([
  [
    'three servers that are all apart',
    { reading: (from, to) => (from === to ? {} : unreachable()) },
    'offline',
  ],
  [
    'a server that admits no other',
    { reading: (from, to) => (from !== to && to === 'gluster1' ? unreachable() : {}) },
    'degraded',
  ],
  [
    'one blocked direction',
    { reading: (from, to) => (from === 'gluster1' && to === 'gluster2' ? unreachable(1) : {}) },
    'healthy',
  ],
  ['two copies without a quorum', { count: 2, reading: apart(2) }, 'degraded'],
  [
    'a volume without copies',
    { count: 2, volume: { kind: 'distribute', members: 1 }, reading: apart(2) },
    'offline',
  ],
  [
    '4+2 fragments in two halves',
    { count: 6, volume: { kind: 'disperse', redundancy: 2 }, reading: apart(1, 2, 3) },
    'offline',
  ],
])('the condition with %s', (_, spec, condition) => {
  const state = stateInLayout('storage names', spec);
  expect(conditionIn(state)).toBe(condition);
  expect(causesIn(state).join()).not.toContain('subvolume-down');
});

test('a failed lookup is reported as such', () => {
  const state = stateInLayout('storage names', { reading: (_, to) => (to === 'gluster3' ? noName : {}) });
  expect(closedGates(state)).toEqual(['gluster1 and gluster2 cannot resolve san3']);
  expect(causesIn(state)).toEqual([
    'name-unresolved: gluster1 and gluster2 cannot resolve san3, the name by which GlusterFS reaches gluster3',
  ]);
});

const peersByManagement = onServer(
  'gluster1',
  gluster(({ peers }) => ({
    peers: peers.map((peer, at) => ({ ...peer, hostNames: [`10.0.0.${at + 2}`, ...peer.hostNames] })),
  })),
);

test('peers in another network than the bricks are probed too', () => {
  const { servers } = makeRoster(viewOf(stateInLayout('storage names', { change: peersByManagement })), 1);
  expect(servers[1]?.brickHostCount).toBeUndefined();
  expect(servers[1]?.hosts).toEqual(['san2', '10.0.0.2']);
});

test('a new brick gets the name in the network of its volume, even if that looks different', () => {
  const change: NetworkSpec['change'] = (report) =>
    JSON.parse(JSON.stringify(report).replaceAll('san3', 'fast'));
  const volume = { members: 2, bricks: ['gluster1:b1/films', 'gluster2:b1/films'] };
  const cluster = viewOf(stateInLayout('storage names', { volume, change }));
  expect(brickHost(cluster, cluster.volumes[0]!.volume, cluster.servers[2]!.name).host).toBe('fast');
});

describe('agents with an outdated roster, which probe the names of the servers,', () => {
  const names = ['gluster1', 'gluster2', 'gluster3'];

  test.each([noName, unreachable()])('keep the gates closed with $result', (reading) => {
    const state = { ...stateInLayout('storage names'), views: meshViews(names, () => reading) };
    expect(closedGates(state)).toEqual([expect.stringMatching(/cannot (reach|resolve) gluster1/)]);
  });

  test('do not hide a disconnected peer from the maintenance check', () => {
    const change = onServer(
      'gluster1',
      gluster(({ peers }) => ({
        peers: peers.map((peer) => ({ ...peer, isConnected: peer.hostNames[0] !== 'san3' })),
      })),
    );
    const state = { ...stateInLayout('storage names', { change }), views: meshViews(names) };
    expect(obstaclesFor(2, state)).toEqual([expect.stringContaining('gluster1 cannot reach san3:')]);
  });
});

test.each([
  ['gluster', '*', [/^name-on-loopback: on gluster1.*can strand.*gluster2.*gluster3/]],
  ['10.0.0.', '*', []],
  ['10.0.0.', '10.0.0.*', [/^name-on-loopback: .*auth.allow of films/]],
  ['10.0.0.', '10.0.0.*,127.0.0.1', []],
])('own names on 127.0.1.1, with mounts from %sN and auth.allow %s', (prefix, allow, expected) => {
  const change: NetworkSpec['change'] = (report) => {
    const source = `${report.server.replace('gluster', prefix)}:/films`;
    return { ...report, sections: { ...report.sections, mounts: seen([sampleMount({ source })]) } };
  };
  const state = stateInLayout('own names', {
    change,
    volume: { options: allow === '*' ? {} : { 'auth.allow': allow } },
  });
  expect(causesIn(state)).toEqual(expected.map((each) => expect.stringMatching(each)));
});

test.each([
  [null, 'no blocking rule was found on gluster1, so check the network between the hosts'],
  ['nft failed', 'a firewall on gluster1 drops incoming traffic'],
])('a blocked path, if the problem with reading the rules is %s', (problem, cause) => {
  const change = onServer('gluster1', () => ({ firewall: seen({ blocks: [], problem }) }));
  const reading: ChangeReading = (from, to) => (from !== to && to === 'gluster1' ? unreachable() : {});
  expect(causesIn(stateInLayout('own names', { change, reading }))).toContainEqual(
    expect.stringMatching(`^path-blocked: .*: ${cause}$`),
  );
});
