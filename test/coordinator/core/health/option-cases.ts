// What is found about the options of a volume.
import { alikeServers, buildState, onServer } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { bricks } from '../../../support/reports/section-changes.ts';
import { type findingCases, found } from './finding-cases.ts';

/** The volume has two subvolumes. The first has 100 GiB, half of them free. */
function foundWith(options: Record<string, string>, second: DiskSpec = {}) {
  const servers = alikeServers(1, { b1: { freePercent: 50 }, b2: second });
  const bricks = ['gluster1:b1/vol1', 'gluster1:b2/vol1'];
  return found(buildState({ servers, volumes: { vol1: { kind: 'distribute', bricks, options } } }));
}

const unweighted = { 'cluster.weighted-rebalance': 'off' };
const sharded = (limit: string) => ({ 'features.shard': 'on', 'cluster.min-free-disk': limit });

export const optionCases: typeof findingCases = [
  [
    'an option that makes files look empty',
    () => foundWith({ 'storage.force-create-mode': '0660' }),
    [
      [
        'mode-forced',
        'vol1',
        'storage.force-create-mode of vol1 is set: the volume gets no new subvolumes, and clients can read some files as empty',
      ],
    ],
  ],
  [
    'options with which clients read old content',
    () => foundWith({ 'performance.stat-prefetch': 'disable', 'performance.nl-cache': 'on' }),
    [
      [
        'options-harmful',
        'vol1',
        'performance.stat-prefetch of vol1 is off: a client keeps reading old content after another has changed a file; 1 more option can do harm',
      ],
    ],
  ],
  [
    'nothing of masks with their defaults',
    () => foundWith({ 'storage.create-mask': '511', 'storage.create-directory-mask': '0777' }),
    [],
  ],
  ...['on', 'off'].map((value): (typeof findingCases)[number] => [
    `shards while sharding is ${value}`,
    () => {
      const vol1 = {
        kind: 'distribute' as const,
        bricks: ['gluster1:b1/vol1'],
        options: { 'features.shard': value },
      };
      const change = onServer('gluster1', bricks({ hasShards: true }));
      return found(buildState({ servers: alikeServers(1, { b1: {} }), volumes: { vol1 } }, { change }));
    },
    value === 'on'
      ? []
      : [
          [
            'sharding-off',
            'vol1',
            'features.shard of vol1 is off while the bricks have shards: clients read only the first shard of large files',
          ],
        ],
  ]),
  ...['0', '0%', '0.0', '0GB'].map((reserve): (typeof findingCases)[number] => [
    `a reserve of ${reserve}`,
    () => foundWith({ 'storage.reserve': reserve }),
    [
      [
        'reserve-off',
        'vol1',
        'storage.reserve of vol1 is 0: a brick that was full when this was set keeps refusing writes',
      ],
    ],
  ]),
  [
    'a layout without weights on unequal disks',
    () => foundWith(unweighted, { sizeGiB: 200 }),
    [
      [
        'layout-unweighted',
        'vol1',
        'cluster.weighted-rebalance of vol1 is off: its smaller subvolumes fill first, even after a rebalance',
      ],
    ],
  ],
  ['nothing of it on similar disks', () => foundWith(unweighted, { sizeGiB: 110 }), []],
  ...['60%', '60', '60GB'].map((limit): (typeof findingCases)[number] => [
    `a sharded volume below a limit of ${limit}`,
    () => foundWith(sharded(limit)),
    [
      [
        'shards-diverted',
        'vol1/1',
        `subvolume 1 of vol1 has less free space than cluster.min-free-disk (${limit}): writes to new shards can fail`,
      ],
    ],
  ]),
  [
    'a sharded volume with clients for a directory',
    () =>
      foundWith({ 'features.shard': 'on', 'auth.allow': '/a(10.0.5.1)' }).filter(
        ([code]) => code === 'shards-hidden',
      ),
    [
      [
        'shards-hidden',
        'vol1',
        'vol1 is sharded, and clients mount or may mount its directories: a deletion there can make large files read wrong',
      ],
    ],
  ],
  ...(
    [
      [2, { 'cluster.server-quorum-type': 'server' }, 'either server fails: its server quorum needs both'],
      [3, { 'cluster.server-quorum-type': 'server' }, null],
      [
        3,
        { 'cluster.quorum-type': 'auto' },
        'the first brick of a subvolume fails: cluster.quorum-type requires it',
      ],
      [2, {}, null],
    ] as const
  ).map(([count, options, why]): (typeof findingCases)[number] => [
    `two copies on ${count} servers with ${JSON.stringify(options)}`,
    () => {
      const bricks = ['gluster1:b1/vol1', 'gluster2:b1/vol1'];
      const vol1 = { kind: 'replicate', members: 2, bricks, options } as const;
      const state = buildState({ servers: alikeServers(count, { b1: {} }), volumes: { vol1 } });
      return found(state).filter(([code]) => code === 'quorum-fragile');
    },
    why === null ? [] : [['quorum-fragile', 'vol1', `vol1 has copies, but goes offline if ${why}`]],
  ]),
  ['nothing of a sharded volume above its limit', () => foundWith(sharded('40%')), []],
  ['nothing of that limit without shards', () => foundWith({ 'cluster.min-free-disk': '60%' }), []],
];
