// Each gate closes for its own reason and for no other, and says so in one sentence.
import { expect, test } from 'vitest';
import type { Cluster, ClusterVolume } from '../../../../coordinator/core/cluster/cluster.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { bricks, failed, gluster, names, ports } from '../../../support/reports/section-changes.ts';

function clusterWith(volume: Partial<VolumeSpec> = {}): ClusterSpec {
  return {
    servers: alikeServers(3, { b1: { freePercent: 12 }, b2: {} }),
    volumes: {
      vol1: {
        kind: 'replicate',
        members: 3,
        bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'],
        ...volume,
      },
    },
  };
}

function closed(cluster: ClusterSpec, spec: StateSpec = {}): string[] {
  return closedIn(buildState(cluster, spec));
}

function closedIn(state: State): string[] {
  const cluster: Cluster = viewCluster(state, morning);
  const volume = cluster.volumes[0] as ClusterVolume;
  const running = [...state.plans.values()].filter((record) => record.status === 'running');
  return closedGates({ cluster, volume, running });
}

const otherPorts = ports(() => ({ port: 40_000 }));

test('all gates of a healthy volume are open', () => {
  expect(closed(clusterWith())).toEqual([]);
});

function closedWithoutPath(...sources: string[]) {
  const views = meshViews(['gluster1', 'gluster2', 'gluster3'], (from, to) =>
    sources.includes(from) && to === 'gluster2' ? unreachable(1) : {},
  );
  return closed(clusterWith(), { rest: { views } });
}

test.each<[string, () => string[], string[]]>([
  [
    'a stopped volume',
    () => closed(clusterWith({ status: 'stopped' })),
    ['vol1 is not started (it is stopped)'],
  ],
  [
    'a silent server',
    () => closed(clusterWith(), { silentMs: { gluster2: 11_000 } }),
    ['no recent data from gluster2'],
  ],
  [
    'a member of the pool from which no agent reports',
    () => {
      const state = buildState({ ...clusterWith(), servers: alikeServers(4, { b1: { freePercent: 12 } }) });
      const servers = new Map([...state.servers].filter(([name]) => name !== 'gluster4'));
      return closedIn({ ...state, servers });
    },
    [
      'no recent data from gluster4: no agent reports from gluster4; install mortar-agent there, or detach it from the pool',
    ],
  ],
  ['a closed port', () => closedWithoutPath('gluster1'), ['gluster1 cannot reach gluster2:24007']],
  [
    'a port that is closed to two servers',
    () => closedWithoutPath('gluster1', 'gluster3'),
    ['gluster1 and gluster3 cannot reach gluster2:24007'],
  ],
  [
    'a peer that one server sees as disconnected, although the other way is fine',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster1',
          gluster(({ peers }) => ({
            peers: peers.map((peer) =>
              peer.hostNames[0] === 'gluster3' ? { ...peer, isConnected: false } : peer,
            ),
          })),
        ),
      }),
    ['gluster1 sees gluster3 as disconnected'],
  ],
  [
    'a peer that was rejected',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster1',
          gluster(({ peers }) => ({
            peers: peers.map((peer) =>
              peer.hostNames[0] === 'gluster3' ? { ...peer, isMember: false, state: 'Peer Rejected' } : peer,
            ),
          })),
        ),
      }),
    ['gluster1 sees gluster3 as "Peer Rejected"'],
  ],
  [
    'servers of two op-versions',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster2',
          gluster(() => ({ opVersion: 110_000 })),
        ),
      }),
    ['the servers run different op-versions: 100000 and 110000'],
  ],
  [
    'servers that hold different configurations',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster2',
          gluster(({ volumes }) => ({ volumes: volumes.map((volume) => ({ ...volume, checksum: 5 })) })),
        ),
      }),
    ['the servers have different configurations of vol1'],
  ],
  [
    'a server that could not read its configuration',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster2',
          gluster(({ volumes }) => ({ volumes: volumes.map((volume) => ({ ...volume, version: null })) })),
        ),
      }),
    ['the configuration of vol1 could not be compared on all servers'],
  ],
  [
    'a name that one server resolves to another address',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster2',
          names((each) => (each.name === 'gluster3' ? { addresses: ['192.0.2.9'] } : {})),
        ),
      }),
    ['the name gluster3 resolves to 10.0.0.3 (on gluster1 and gluster3) and 192.0.2.9 (on gluster2)'],
  ],
  [
    'a server that finds another one under its own loopback address',
    () =>
      closed(clusterWith(), {
        change: onServer(
          'gluster2',
          names((each) => (each.name === 'gluster3' ? { addresses: ['127.0.1.1'], isLoopback: true } : {})),
        ),
      }),
    ['on gluster2, the name gluster3 resolves to a loopback address'],
  ],
  [
    'a brick on whose port no process listens',
    () => closed(clusterWith(), { change: onServer('gluster2', otherPorts) }),
    ['gluster2:/bricks/b1/vol1-1 is up but listens on no known port'],
  ],
  [
    'ports that could not be read',
    () => closed(clusterWith(), { change: onServer('gluster2', () => ({ ports: failed })) }),
    ['no data about the open ports of gluster2 (to see why: mortar servers gluster2)'],
  ],
  [
    'a glusterd that does not answer its agent',
    () => closed(clusterWith(), { change: onServer('gluster2', () => ({ gluster: failed })) }),
    ['glusterd on gluster2 does not respond'],
  ],
  [
    'a brick whose state is not known',
    () => {
      const state = buildState(clusterWith(), { change: onServer('gluster2', bricks({ isUp: null })) });
      return closedIn(state);
    },
    ['the state of gluster2:/bricks/b1/vol1-1 is unknown'],
  ],
  [
    'a brick that is down',
    () => closed(clusterWith(), { change: onServer('gluster2', bricks({ isUp: false })) }),
    ['gluster2:/bricks/b1/vol1-1 is down'],
  ],
  [
    'a brick whose disk is not mounted',
    () => closed(clusterWith(), { change: onServer('gluster2', bricks({ mountPoint: null })) }),
    ['the filesystem of gluster2:/bricks/b1/vol1-1 is not reported as mounted'],
  ],
  [
    'a brick that is another volume’s, or was never marked',
    () => closed(clusterWith(), { change: onServer('gluster2', bricks({ hasVolumeId: false })) }),
    ['the directory at gluster2:/bricks/b1/vol1-1 has no volume ID'],
  ],
  [
    'a brick on a disk that has become read-only',
    () => {
      const servers = { ...clusterWith().servers, gluster2: { b1: { isReadOnly: true }, b2: {} } };
      return closed({ ...clusterWith(), servers });
    },
    ['the filesystem of gluster2:/bricks/b1/vol1-1 is read-only'],
  ],
  [
    'a rebalance that runs',
    () => closed(clusterWith({ rebalance: { taskId: 'task-1', status: 'started' } })),
    ['a rebalance of vol1 is running on gluster1'],
  ],
  [
    'a rebalance of which nothing is known',
    () => closed(clusterWith({ rebalance: { status: 'unknown' } })),
    ['the state of the last rebalance of vol1 on gluster1 is unknown'],
  ],
  [
    'entries that wait to be healed',
    () => closed(clusterWith(), { change: onServer('gluster2', bricks({ pendingHeals: 1 })) }),
    ['gluster2:/bricks/b1/vol1-1 has pending heals'],
  ],
  [
    'heals that could not be counted',
    () => closed(clusterWith(), { change: onServer('gluster2', bricks({ pendingHeals: null })) }),
    ['the number of pending heals on gluster2:/bricks/b1/vol1-1 is unknown'],
  ],
  [
    'a plan that is carried out for another volume',
    () => {
      const other: ClusterSpec = {
        ...clusterWith(),
        volumes: {
          ...clusterWith().volumes,
          vol2: { kind: 'distribute', bricks: ['gluster1:b1/vol2-1'] },
        },
      };
      const state = buildState(other, { policies: { vol2: autoPolicy } });
      const records = reconcile(state, morning).plans.filter((record) => record.status === 'running');
      return closedIn({ ...state, plans: new Map(records.map((record) => [record.plan.id, record])) });
    },
    ['grow-vol2-20261121t100000z is in progress and must end first'],
  ],
])('%s closes a gate', (_, ask, sentences) => {
  expect(ask()).toEqual(sentences);
});

test.each<[string, VolumeSpec['kind'], number | null, boolean]>([
  ['a distribute volume has nothing to heal', 'distribute', null, true],
  ['a dispersed volume may have files that are being written', 'disperse', 64, true],
  ['a dispersed volume may not have a backlog', 'disperse', 65, false],
  ['a dispersed volume whose heals are unknown must wait', 'disperse', null, false],
])('%s', (_, kind, pendingHeals, isOpen) => {
  const volume = { kind, members: kind === 'disperse' ? 3 : 1, redundancy: kind === 'disperse' ? 1 : 0 };
  const spec = { change: onServer('gluster2', bricks({ pendingHeals })) };
  expect(closed(clusterWith(volume), spec).length).toBe(isOpen ? 0 : 1);
});

test('a dispersed volume may have hundreds of files being written, which all members mark alike', () => {
  const write = bricks({ pendingHeals: 500 });
  const spec = {
    change: (report: Report) => ({ ...report, sections: { ...report.sections, ...write(report.sections) } }),
  };
  expect(closed(clusterWith({ kind: 'disperse', members: 3, redundancy: 1 }), spec)).toEqual([]);
});

test.each([
  ['all alike, of files that are written all the time', [3, 3, 3], true],
  ['that one has and the others have not, however few', [1, 0, 0], false],
])('of marks that linger in a dispersed set: %s', (_, lingering, isOpen) => {
  const change = (report: Report): Report => {
    const lingeringHeals = lingering[Number(report.server.at(-1)) - 1] ?? 0;
    const marks = bricks({ pendingHeals: 30, lingeringHeals });
    return { ...report, sections: { ...report.sections, ...marks(report.sections) } };
  };
  const volume = { kind: 'disperse' as const, members: 3, redundancy: 1 };
  expect(closed(clusterWith(volume), { change }).length).toBe(isOpen ? 0 : 1);
});

test('a gate can be left out by name', () => {
  const state = buildState(clusterWith({ status: 'stopped' }));
  const cluster = viewCluster(state, morning);
  const volume = cluster.volumes[0] as ClusterVolume;
  expect(closedGates({ cluster, volume, running: [] }, ['volume-started'])).toEqual([]);
  expect(closedGates({ cluster, volume, running: [] })).toEqual(['vol1 is not started (it is stopped)']);
});
