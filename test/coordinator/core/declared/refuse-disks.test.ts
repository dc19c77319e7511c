// Disks that are refused before a declaration is taken, each with its place, by what its server says of all its disks.
import { expect, test } from 'vitest';
import { refusedDisks } from '../../../../coordinator/core/declared/refuse-disks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredDisk } from '../../../../shared/model/declared/declared-disks.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';

const path = (text: string) => text as AbsolutePath;
const seenDisk = (device: string, over: Partial<SeenDisk>): SeenDisk => ({
  ...{ device: path(device), links: [], sizeBytes: 1000, serials: [], mountPoints: [] },
  ...{ isBlank: true, sentence: `nothing is on ${device}` },
  ...over,
});
const mountedOn = (device: string, mountPoint: string) => ({
  ...{ isBlank: false, sentence: `${device} is mounted on ${mountPoint}`, mountPoints: [path(mountPoint)] },
});
const inventory: SeenDisk[] = [
  seenDisk('/dev/sda', { ...mountedOn('/dev/sda', '/'), serials: ['SYS'] }),
  seenDisk('/dev/sdb', { sizeBytes: 2000, serials: ['S1'], links: [path('/dev/disk/by-id/s1')] }),
  seenDisk('/dev/sdc', { sizeBytes: 3000, serials: ['S2'] }),
  seenDisk('/dev/sdd', {
    ...{ sizeBytes: 3000, isBlank: false, serials: ['S3'] },
    sentence: '/dev/sdd is not blank: it has ext4 “data”',
  }),
  seenDisk('/dev/dm-0', { sizeBytes: 2000, isBlank: false, sentence: '/dev/dm-0 is not blank' }),
  seenDisk('/dev/md0', { sizeBytes: 5000 }),
  seenDisk('/dev/sde', { ...mountedOn('/dev/sde', '/bricks/old'), sizeBytes: 4000 }),
];

const declaring = (...disks: DeclaredDisk[]): DeclaredCluster => {
  const cluster = declare({ gluster1: '10.0.0.1' });
  return { ...cluster, servers: cluster.servers.map((server) => ({ ...server, disks })) };
};
const refused = (after: DeclaredCluster, before: DeclaredCluster | null = null, silentMs = 0) => {
  const state = buildState(
    { servers: { gluster1: { b1: {} } }, volumes: {} },
    {
      silentMs: { gluster1: silentMs },
      change: (report) => ({
        ...report,
        sections: { ...report.sections, inventory: { kind: 'seen', seenAt: morning, value: inventory } },
      }),
    },
  );
  return refusedDisks(before, after, viewCluster(state, morning));
};
const mount = path('/bricks/b2');

test.each<[string, DeclaredDisk, RegExp | null]>([
  ['a blank disk by its serial number', { serial: 'S1', mount }, null],
  ['a blank disk by its size', { size: 2000, mount }, null],
  ['an array by its path', { device: path('/dev/md0'), mount }, null],
  ['an array by its size', { size: 5000, mount }, /^no disk of gluster1 fits the size/],
  ['a blank disk by its link', { device: path('/dev/disk/by-id/s1'), mount }, null],
  ['a disk that is mounted there already', { size: 4000, mount: path('/bricks/old') }, null],
  ['a path that is no whole disk', { device: path('/dev/disk/by-id/s1-part1'), mount }, null],
  [
    'a disk with data on it',
    { serial: 'S3', mount },
    /^the disk S3 on gluster1 must not be formatted: \/dev\/sdd is not blank: it has ext4 “data”$/,
  ],
  ['the system’s own disk', { serial: 'SYS', mount }, /must not be formatted: \/dev\/sda is mounted on \/$/],
  ['a disk that is mounted elsewhere', { size: 4000, mount }, /\/dev\/sde is mounted on \/bricks\/old$/],
  [
    'a serial number that no disk has',
    { serial: 'S9', mount },
    /^no disk of gluster1 fits the serial number S9; blank there: \/dev\/sdb \(2000 bytes, S1\), \/dev\/sdc \(3000 bytes, S2\) and \/dev\/md0 \(5000 bytes\)$/,
  ],
  [
    'a serial number with another size',
    { serial: 'S1', size: 3000, mount },
    /^no disk of gluster1 fits the serial number S1 and the size 2.9 KiB \(3000 bytes\)/,
  ],
  [
    'a size that two disks have',
    { size: 3000, mount },
    /^\/dev\/sdc and \/dev\/sdd of gluster1 fit the size/,
  ],
])('%s', (_, disk, sentence) => {
  const expected = { pointer: '/servers/0/disks/0', sentence: expect.stringMatching(sentence ?? '') };
  expect(refused(declaring(disk))).toEqual(sentence === null ? [] : [expected]);
});

test('two declarations that mean one disk are refused, each with the other', () => {
  expect(refused(declaring({ serial: 'S1', mount }, { size: 2000, mount: path('/bricks/b3') }))).toEqual([
    { pointer: '/servers/0/disks/0', sentence: '/dev/sdb of gluster1 is meant by disks[1] as well' },
    { pointer: '/servers/0/disks/1', sentence: '/dev/sdb of gluster1 is meant by disks[0] as well' },
  ]);
});

test('what was declared before is not asked of again, and of a silent server nothing can be said', () => {
  const taken = declaring({ serial: 'S3', mount });
  expect(refused(taken, taken)).toEqual([]);
  expect(refused(taken, null, 90_000)).toEqual([]);
});
