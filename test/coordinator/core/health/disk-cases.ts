// What each finding about the filesystems under bricks and under glusterd's own files follows from.

import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { buildState, seenValue } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { reportingLost, withLostDisk } from '../../../support/clusters/lost-disks.ts';
import { seenDisk } from '../../../support/clusters/seen-disks.ts';
import { savedPart, withSaved } from '../../../support/reports/saved-parts.ts';
import { clusterWith, type findingCases, found, seen, withChange } from './finding-cases.ts';

/** What is found where the first disk of gluster2 is like this. */
const foundWith = (disk: DiskSpec) => {
  const cluster = clusterWith();
  const gluster2 = { b1: { freePercent: 50, ...disk }, b2: {} };
  return found(buildState({ ...cluster, servers: { ...cluster.servers, gluster2 } }));
};

/** The same where gluster2 has its root filesystem, like this, in its report. */
const foundWithRoot = (root: { isReadOnly?: boolean; freeBytes?: number; inodesFree?: number }) =>
  found(
    withChange('gluster2', ({ filesystems }) => {
      const [first, ...others] = seenValue(filesystems);
      const own = {
        ...first!,
        mountPoint: '/' as AbsolutePath,
        deviceNumber: '252:99',
        isRoot: true,
        ...root,
      };
      return { filesystems: seen([first!, ...others, own]) };
    }),
  );

const fullStore =
  'on gluster2 glusterd cannot save changes: the filesystem of /var/lib/glusterd is read-only or has less than 64 MiB or 1000 inodes free';

export const diskCases: typeof findingCases = [
  [
    'saved copies that take a fifth of their filesystem',
    () =>
      found(
        buildState(clusterWith(), {
          change: withSaved({
            gluster1: [],
            gluster2: [savedPart('a', { storedBytes: 20 * 1024 ** 3 })],
            gluster3: [],
          }),
        }),
      ),
    [
      [
        'saved-copies-large',
        'gluster2',
        'saved copies take 20 GiB of 100 GiB in gluster2:/var/backups/mortar, which leaves 40 GiB for further repairs',
      ],
    ],
  ],
  [
    'a disk that fails its SMART check, beside one with a few defects and a hot one',
    () =>
      found(
        withChange('gluster2', () => ({
          inventory: seen([
            seenDisk('sdb', { smart: { health: 'failing', detail: '8 pending sectors' } }, '/bricks/b1'),
            seenDisk('sdc', { smart: { health: 'warning', detail: '1 reallocated sector' } }),
            seenDisk('sdd', {
              smart: { health: 'warning', detail: 'temperature out of range', isHot: true },
            }),
          ]),
        })),
      ),
    [
      [
        'disk-failing',
        'gluster2:/dev/sdb',
        'the disk /dev/sdb (serial WD-sdb) of gluster2 fails its SMART check: 8 pending sectors. Affected volumes: vol1',
      ],
      [
        'disk-hot',
        'gluster2:/dev/sdd',
        'the disk /dev/sdd (serial WD-sdd) of gluster2 is outside its temperature range',
      ],
    ],
  ],
  [
    'a brick of which its server does not know whether it is up',
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, isUp: null }))),
        })),
      ),
    [
      [
        'brick-unknown',
        'gluster2:/bricks/b1/vol1-1',
        'the state of the brick gluster2:/bricks/b1/vol1-1 of vol1 is unknown: its process does not respond',
      ],
    ],
  ],
  [
    'a dead disk with two bricks',
    () =>
      found(buildState(withLostDisk(), { change: reportingLost('failed') })).filter(
        ([code]) => code === 'disk-failed',
      ),
    [
      [
        'disk-failed',
        'gluster3:/bricks/b1',
        'the disk /dev/sdb (serial WD-1) of gluster3:/bricks/b1 has failed. Affected volumes: vol1 and vol2',
      ],
    ],
  ],
  [
    'a disk that takes no writes any more',
    () => foundWith({ isReadOnly: true }),
    [
      [
        'disk-read-only',
        'gluster2:/bricks/b1',
        'the filesystem gluster2:/bricks/b1 is read-only. Affected bricks: gluster2:/bricks/b1/vol1-1',
      ],
    ],
  ],
  [
    'a brick on the root filesystem',
    () => foundWith({ isRoot: true }),
    [
      [
        'brick-on-root',
        'gluster2:/bricks/b1/vol1-1',
        'the brick gluster2:/bricks/b1/vol1-1 is on the root filesystem of its server, and storage.reserve of vol1 keeps less than 10% free',
      ],
    ],
  ],
  [
    'a root filesystem that is filling',
    () => foundWithRoot({ freeBytes: 2 * 1024 ** 3 }),
    [['root-low-on-space', 'gluster2', 'the root filesystem of gluster2 is 90.0% full']],
  ],
  [
    'a brick that divides its space although it is alone on its filesystem',
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, sharers: 2 }))),
        })),
      ),
    [
      [
        'df-too-small',
        'gluster2:/bricks/b1/vol1-1',
        'df on clients shows too little space for vol1: GlusterFS divides the space of the brick gluster2:/bricks/b1/vol1-1 by 2, but its filesystem holds only 1 brick of the volume',
      ],
    ],
  ],
  [
    'a disk that hangs',
    () =>
      found(
        withChange('gluster2', ({ filesystems }) => {
          const [, second] = seenValue(filesystems);
          const { mountPoint, device, type } = second!;
          const silent = { mountPoint, device, type, error: 'no answer within 5s' };
          return { filesystems: seen([seenValue(filesystems)[0]!, silent]) };
        }),
      ),
    [
      [
        'disk-not-answering',
        'gluster2:/bricks/b2',
        'the filesystem gluster2:/bricks/b2 on /dev/vd1 does not respond: no answer within 5s',
      ],
    ],
  ],
  [
    'another disk instead of one with a brick',
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(
            seenValue(bricks).map((brick) => ({
              ...brick,
              isUp: false,
              hasVolumeId: false,
              pendingHeals: null,
            })),
          ),
        })),
      ).slice(0, 1),
    [
      [
        'disk-replaced',
        'gluster2:/bricks/b1/vol1-1',
        'the disk of the brick gluster2:/bricks/b1/vol1-1 of vol1 was replaced by an empty one, mounted on /bricks/b1',
      ],
    ],
  ],
  [
    'disks that have changed places',
    () =>
      found(
        withChange('gluster2', ({ bricks, slots }) => {
          const [own] = seenValue(slots);
          const other = '/bricks/b9' as AbsolutePath;
          return {
            bricks: seen(seenValue(bricks).map((brick) => ({ ...brick, isUp: false, mountPoint: null }))),
            slots: seen([
              { ...own!, entries: ['vol2-1'] },
              { ...own!, path: other, mountPoint: other, entries: ['vol1-1'] },
            ]),
          };
        }),
      ).filter(([, subject]) => subject === 'gluster2:/bricks/b1/vol1-1'),
    [
      [
        'brick-down',
        'gluster2:/bricks/b1/vol1-1',
        'the brick gluster2:/bricks/b1/vol1-1 of vol1 is down: its disk seems to be mounted on /bricks/b9',
      ],
    ],
  ],
  ...[true, false].map((hasVolumeId): (typeof findingCases)[number] => [
    `files without ${hasVolumeId ? '.glusterfs' : 'attributes'}`,
    () =>
      found(
        withChange('gluster2', ({ bricks }) => ({
          bricks: seen(
            seenValue(bricks).map((brick) => ({
              ...brick,
              ...{ isUp: false, hasVolumeId, isBlank: hasVolumeId, hasLooseFiles: true },
            })),
          ),
        })),
      ).filter(([code]) => code !== 'brick-down'),
    [
      [
        'brick-metadata-missing',
        'gluster2:/bricks/b1/vol1-1',
        `the brick gluster2:/bricks/b1/vol1-1 of vol1 has files, but ${hasVolumeId ? 'its directory .glusterfs is' : 'the extended attributes of GlusterFS are'} gone`,
      ],
    ],
  ]),
  [
    'a full disk under glusterd',
    () => foundWithRoot({ freeBytes: 1 }),
    [
      ['store-full', 'gluster2', fullStore],
      ['root-low-on-space', 'gluster2', 'the root filesystem of gluster2 is 99.9% full'],
    ],
  ],
  [
    'the same without inodes',
    () => foundWithRoot({ inodesFree: 9 }),
    [
      ['store-full', 'gluster2', fullStore],
      ['root-low-on-space', 'gluster2', 'the root filesystem of gluster2 has only 0.0% of its inodes free'],
    ],
  ],
  ['nothing of one with room', () => foundWithRoot({}), []],
];
