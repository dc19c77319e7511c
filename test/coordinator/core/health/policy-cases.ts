// What each finding about moving files, or leaving them where they are, follows from.

import type { Layer } from '../../../../shared/model/report/layer.ts';
import {
  alikeServers,
  autoBalance,
  autoPolicy,
  buildState,
  GiB,
} from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/decided-growth.ts';
import { stateOf } from '../../../support/reports/waste-counts.ts';
import { bricks } from './cause-states.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const noTarget: [string, string, string] = [
  'auto-without-target',
  'coordinator',
  'mode=auto is set for vol1, but there is no notification target',
];

export const policyCases: typeof findingCases = [
  [
    'a policy that moves files without approval',
    () => found(buildState(clusterWith(), { policies: { vol1: { ...autoPolicy, balance: autoBalance } } })),
    [
      ['moves-unattended', 'vol1', 'files of vol1 can be moved without approval (balance.mode=auto)'],
      noTarget,
    ],
  ],
  [
    'mode auto without slots',
    () => {
      const cluster = { ...clusterWith(), servers: alikeServers(3, { b1: {} }) };
      return found(buildState(cluster, { policies: { vol1: autoPolicy } }));
    },
    [
      [
        'auto-without-slots',
        'vol1',
        'vol1 has mode=auto, but cannot get new bricks: it needs a free slot on 3 servers, and has one on 0',
      ],
      noTarget,
    ],
  ],
  [
    'an old subvolume beside an empty one',
    () => found(buildState(uneven(9, 90))).filter(([code]) => code !== 'two-copies'),
    [
      [
        'subvolume-filled',
        'vol1',
        'vol1 has 9.0% free in subvolume 1, below 20%, but the volume has room for new files',
      ],
    ],
  ],
  [
    'orphans that no brick has a name for',
    () => {
      const parts = [{ kind: 'orphans' as const, inodes: 2, bytes: 4096 }];
      const waste = { count: { askedAt: 0, tookMs: 1, list: 'a', parts, examples: [] } };
      return found(buildState(clusterWith(), { change: bricks('gluster1', { waste }) }));
    },
    [['space-wasted', 'vol1', 'the bricks of vol1 have 4 KiB and 2 inodes that no file holds']],
  ],
  [
    'deleted files in the trash',
    () => {
      const trash = { before: 0, inodes: 2, bytes: 4096, shardedBytes: 0 };
      const waste = { count: { askedAt: 0, tookMs: 1, list: 'a', parts: [], examples: [], trash } };
      return found(buildState(clusterWith(), { change: bricks('gluster1', { waste }) }));
    },
    [['trash-kept', 'vol1', 'the trash of vol1 holds 4 KiB in 2 files']],
  ],
  [
    'partitions on enlarged disks',
    () => {
      const layers = [{ kind: 'partition', device: '/dev/vd0', sizeBytes: 300 * GiB } as Layer];
      return found(stateOf(clusterWith(), { layers })).filter(([code]) => code === 'space-unallocated');
    },
    [
      [
        'space-unallocated',
        'vol1',
        'vol1 can gain 200 GiB by enlarging the partition /dev/vd0 on gluster1, the partition /dev/vd0 on gluster2 and the partition /dev/vd0 on gluster3',
      ],
    ],
  ],
];
