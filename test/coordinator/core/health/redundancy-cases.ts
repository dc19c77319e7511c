// What each finding about the redundancy of a volume follows from.

import { brickKey } from '../../../../coordinator/core/cluster/brick-up.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  seenValue,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { crashOn } from '../../../support/clusters/crashes.ts';
import { meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import {
  gluster,
  ports,
  bricks as withBricks,
  withUnfilled,
} from '../../../support/reports/section-changes.ts';
import { clusterWith, type findingCases, found, seen, withChange } from './finding-cases.ts';

/** The codes and subjects that are found of a volume like this on so many healthy servers. */
const foundOf = (volume: VolumeSpec, servers = 3) =>
  found(buildState({ servers: alikeServers(servers, { b1: {}, b2: {} }), volumes: { vol1: volume } }));

const bricksOn = (...servers: number[]) =>
  servers.map((server, index) => `gluster${server}:b${(index % 2) + 1}/vol1`);

export const redundancyCases: typeof findingCases = [
  [
    'a crashed brick',
    () => found(buildState(clusterWith(), { change: crashOn('gluster2') })),
    [
      [
        'brick-crashed',
        'vol1',
        'gluster2:/bricks/b1/vol1-1 crashed, so recent changes of vol1 may be missing there',
      ],
    ],
  ],
  [
    'an arbiter that is smaller than the reserve',
    () => {
      const { servers, volumes } = clusterWith();
      const vol1 = { ...volumes.vol1!, kind: 'arbiter' as const, reserve: '2GB' };
      return found(
        buildState({ servers: { ...servers, gluster3: { b1: { sizeGiB: 1 } } }, volumes: { vol1 } }),
      );
    },
    [
      [
        'arbiter-full',
        'gluster3:/bricks/b1/vol1-1',
        'the arbiter gluster3:/bricks/b1/vol1-1 of vol1 has no free space: if a data brick fails, clients cannot create files',
      ],
    ],
  ],
  [
    'a dispersed volume during an upgrade',
    () => {
      const { servers, volumes } = clusterWith();
      const vol1 = { ...volumes.vol1!, kind: 'disperse' as const, redundancy: 1 };
      const change = onServer(
        'gluster3',
        gluster(() => ({ version: '11.1' })),
      );
      return found(buildState({ servers, volumes: { vol1 } }, { change })).filter(
        ([, subject]) => subject === 'vol1',
      );
    },
    [
      [
        'brick-versions-differ',
        'vol1',
        'the dispersed volume vol1 has bricks on both GlusterFS 10 and 11: renames and fallocate can fail, and leave files that do not heal',
      ],
    ],
  ],
  [
    'a set that has lost two of three bricks',
    () => {
      const cluster = clusterWith();
      const gone = { b1: { freePercent: 50, isDown: true }, b2: {} };
      const servers = { ...cluster.servers, gluster2: gone, gluster3: gone };
      return found(buildState({ ...cluster, servers })).filter(([code]) => code !== 'brick-down');
    },
    [
      [
        'subvolume-down',
        'vol1/1',
        'subvolume 1 of vol1 is offline: gluster2:/bricks/b1/vol1-1 and gluster3:/bricks/b1/vol1-1 are down, but 2 of its 3 bricks must be up',
      ],
    ],
  ],
  [
    'the same where one of the two is on a dead server',
    () => {
      const cluster = clusterWith();
      const servers = { ...cluster.servers, gluster1: { b1: { freePercent: 50, isDown: true }, b2: {} } };
      const views = meshViews(Object.keys(servers), (_, to) => (to === 'gluster2' ? unreachable() : {}));
      views.delete('gluster2' as ServerName);
      const state = buildState({ ...cluster, servers }, { silentMs: { gluster2: 20_000 }, rest: { views } });
      return found(state).filter(([code]) => code === 'subvolume-down');
    },
    [
      [
        'subvolume-down',
        'vol1/1',
        'subvolume 1 of vol1 is offline: gluster1:/bricks/b1/vol1-1 and gluster2:/bricks/b1/vol1-1 are down, but 2 of its 3 bricks must be up',
      ],
    ],
  ],
  [
    'the same where one of the two hangs',
    () => {
      const cluster = clusterWith();
      const servers = { ...cluster.servers, gluster1: { b1: { freePercent: 50, isDown: true }, b2: {} } };
      const change = onServer(
        'gluster2',
        ports(() => ({ isStalled: true })),
      );
      return found(buildState({ ...cluster, servers }, { change })).filter(
        ([code]) => code === 'subvolume-down',
      );
    },
    [
      [
        'subvolume-down',
        'vol1/1',
        'subvolume 1 of vol1 is offline: gluster1:/bricks/b1/vol1-1 and gluster2:/bricks/b1/vol1-1 are not responding, but 2 of its 3 bricks must be up',
      ],
    ],
  ],
  [
    'a self-heal daemon that is down',
    () => found(withChange('gluster2', withBricks({ isHealDaemonDown: true }))),
    [['heal-daemon-down', 'vol1', 'the self-heal daemon of vol1 is down on gluster2']],
  ],
  [
    'two copies on one server',
    () => foundOf({ kind: 'replicate', members: 3, bricks: bricksOn(1, 2, 2) }),
    [
      [
        'copies-together',
        'vol1/1',
        'subvolume 1 of vol1 depends on one server, which holds gluster2:/bricks/b2/vol1 and gluster2:/bricks/b1/vol1',
      ],
    ],
  ],
  [
    'nothing of fragments on one server that the set can do without',
    () => foundOf({ kind: 'disperse', members: 6, redundancy: 2, bricks: bricksOn(1, 1, 2, 2, 3, 3) }),
    [],
  ],
  [
    'copies without an arbiter',
    () => foundOf({ kind: 'replicate', members: 2, bricks: bricksOn(1, 2) }),
    [['two-copies', 'vol1', 'vol1 has two copies of each file and no arbiter']],
  ],
  [
    'nothing of an arbiter, but that it is left alone, where copies have a thin one',
    () =>
      foundOf({
        ...{ kind: 'replicate', members: 2, bricks: bricksOn(1, 2) },
        unsupported: [{ what: 'a thin arbiter', host: 'gluster3' }],
      }),
    [
      [
        'volume-unsupported',
        'vol1',
        'vol1 has a thin arbiter, which Mortar does not support: it makes no change to this volume',
      ],
    ],
  ],
  [
    'a new brick whose heal is forgotten',
    () => found(buildState(clusterWith(), { change: withUnfilled('gluster2') })),
    [
      [
        'brick-not-healed',
        'gluster2:/bricks/b1/vol1-1',
        'the brick gluster2:/bricks/b1/vol1-1 of vol1 lacks most files of its subvolume, and no heal is pending',
      ],
    ],
  ],
  [
    'a brick that is being rebuilt',
    () => {
      const state = buildState(clusterWith());
      const { volume } = viewCluster(state, morning).volumes[0]!;
      return found({ ...state, rebuildingSince: { [brickKey(volume.id, volume.bricks[1]!)]: morning } });
    },
    [['subvolume-rebuilding', 'vol1/1', 'subvolume 1 of vol1 has 2 of 3 copies, rebuilding']],
  ],
  [
    'heals that wait',
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, pendingHeals: 7, lingeringHeals: 7 }))),
        })),
      ),
    [['heals-waiting', 'vol1', 'vol1 has pending heals on gluster2:/bricks/b1/vol1-1']],
  ],
  [
    'a deleted heal index',
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, pendingHeals: null }))),
        })),
      ),
    [
      [
        'heals-unknown',
        'gluster2:/bricks/b1/vol1-1',
        'the number of pending heals on gluster2:/bricks/b1/vol1-1 is unknown',
      ],
    ],
  ],
];
