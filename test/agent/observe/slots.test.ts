// Every way in which a slot can be no place for bricks, and the sentence that a person reads.
import { expect, test } from 'vitest';
import { createMounts } from '../../../agent/observe/mounts.ts';
import { observeSlots } from '../../../agent/observe/slots.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SlotDisk } from '../../../shared/model/report/disk.ts';
import type { LookValue } from '../../../shared/protocol/privileged.ts';
import { createOneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import { createFakeServer, type FakeServer } from '../../support/agent/fake-server.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const slot = (path: string, mountPoint = path) => ({
  path: path as AbsolutePath,
  mountPoint: mountPoint as AbsolutePath,
  tags: ['fast'],
});

const noDisks = () => Promise.reject(new Error('no disk is declared'));

function observe(server: FakeServer, ...slots: ReturnType<typeof slot>[]) {
  const clock = createManualClock();
  const observer = observeSlots(
    () => slots,
    server.files,
    createMounts(server.files),
    createOneAtATime(clock),
    noDisks,
  );
  return { clock, look: () => observer.look() };
}

test('a mounted disk is a slot without a problem, with what already lies in it', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks/b1' });
  server.directory('/bricks/b1', ['vol2', 'lost+found', 'vol1']);
  expect(await observe(server, slot('/bricks/b1')).look()).toEqual([
    {
      path: '/bricks/b1',
      mountPoint: '/bricks/b1',
      tags: ['fast'],
      problem: null,
      entries: ['lost+found', 'vol1', 'vol2'],
    },
  ]);
});

test.each<[string, (server: FakeServer) => void, object]>([
  ['does not exist yet', () => {}, { problem: null, entries: [], keepFreePercent: 10 }],
  ['exists', (server) => server.directory('/srv/bricks', ['vol1']), { problem: null, entries: ['vol1'] }],
  ['is on a disk', (server) => server.mount({ mountPoint: '/srv' }), { problem: { code: 'disk-refused' } }],
  [
    'is on an unmounted disk',
    (server) => server.file('/etc/fstab', 'LABEL=a /srv/ xfs nofail'),
    { problem: { code: 'disk-refused' } },
  ],
])('a root slot that %s', async (_, prepare, expected) => {
  const server = createFakeServer();
  prepare(server);
  const offered = { ...slot('/srv/bricks', '/'), keepFreePercent: 10 };
  expect(await observe(server, offered).look()).toMatchObject([expected]);
});

test('of a full directory 1,000 names are told', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks/b1' });
  server.directory(
    '/bricks/b1',
    Array.from({ length: 1500 }, (_, index) => `file${index}`),
  );
  const [seen] = await observe(server, slot('/bricks/b1')).look();
  expect(seen?.entries).toHaveLength(1000);
});

const ext4Root = { type: 'ext4', device: '/dev/vda', deviceNumber: '254:0' };
test.each<[string, (server: FakeServer) => void, ReturnType<typeof slot>, string, string]>([
  [
    'nothing is mounted',
    (server) => server.directory('/bricks/b1'),
    slot('/bricks/b1'),
    'unmounted',
    'nothing is mounted on /bricks/b1, so it is on the root filesystem',
  ],
  [
    'nothing is mounted below another disk',
    (server) => server.mount({ mountPoint: '/bricks' }),
    slot('/bricks/b1'),
    'unmounted',
    'nothing is mounted on /bricks/b1',
  ],
  [
    'it is /',
    () => {},
    slot('/'),
    'on-root-filesystem',
    '/ is on the root filesystem, which bricks would fill',
  ],
  [
    'it is a directory of /, and / is given as its mount',
    (server) => server.directory('/srv/slot'),
    slot('/srv/slot', '/'),
    'on-root-filesystem',
    '/srv/slot is on the root filesystem, which bricks would fill',
  ],
  [
    'the root filesystem is mounted there once more',
    (server) => server.mount({ mountPoint: '/srv/slot', ...ext4Root }),
    slot('/srv/slot'),
    'on-root-filesystem',
    '/srv/slot is on the root filesystem, which bricks would fill',
  ],
  [
    'the directory is missing on the mounted disk',
    (server) => server.mount({ mountPoint: '/bricks/b1' }),
    slot('/bricks/b1/slots', '/bricks/b1'),
    'missing',
    'the directory /bricks/b1/slots does not exist',
  ],
  [
    'it is a file',
    (server) => {
      server.mount({ mountPoint: '/bricks/b1' });
      server.file('/bricks/b1/slots', '');
    },
    slot('/bricks/b1/slots', '/bricks/b1'),
    'not-a-directory',
    '/bricks/b1/slots is not a directory',
  ],
  [
    'the disk is mounted read-only',
    (server) => server.mount({ mountPoint: '/bricks/b1', options: 'ro,relatime' }),
    slot('/bricks/b1'),
    'read-only',
    'the filesystem on /bricks/b1 is mounted read-only',
  ],
  [
    'the kernel made the filesystem read-only after an error',
    (server) =>
      server.mount({ mountPoint: '/bricks/b1', type: 'ext4', superOptions: 'ro,errors=remount-ro' }),
    slot('/bricks/b1'),
    'read-only',
    'the filesystem on /bricks/b1 is mounted read-only',
  ],
  ...['tmpfs', 'overlay', 'nfs4', 'fuse.glusterfs', 'vfat'].map(
    (type): [string, (server: FakeServer) => void, ReturnType<typeof slot>, string, string] => [
      `it is ${type}`,
      (server) => server.mount({ mountPoint: '/bricks/b1', type }),
      slot('/bricks/b1'),
      'unsupported-filesystem',
      `/bricks/b1 is ${type}, but bricks require one of xfs, ext4, ext3, btrfs, zfs`,
    ],
  ),
  [
    'another disk is mounted between the mount point and the slot',
    (server) => {
      server.mount({ mountPoint: '/bricks' });
      server.mount({ mountPoint: '/bricks/b1' });
      server.directory('/bricks/b1/slots');
    },
    slot('/bricks/b1/slots', '/bricks'),
    'unmounted',
    '/bricks/b1/slots is on /bricks/b1, not on /bricks as configured',
  ],
  ...(
    [
      ['/bricks/pci-0:1', 'a colon'],
      ['/bricks/b 1', 'a space'],
    ] as const
  ).map(([path, what]): [string, (server: FakeServer) => void, ReturnType<typeof slot>, string, string] => [
    `its path has ${what}`,
    (server) => {
      server.mount({ mountPoint: path });
      server.directory(path);
    },
    slot(path),
    'disk-refused',
    `${path} cannot hold bricks: its path has ${what}, at which Gluster divides the names of bricks; mount its filesystem on a path without colons and spaces`,
  ]),
  [
    'the disk answers with errors',
    (server) => {
      server.mount({ mountPoint: '/bricks/b1' });
      server.fail('/bricks/b1', 'EIO');
    },
    slot('/bricks/b1'),
    'unreadable',
    'the disk of /bricks/b1 returns input/output errors',
  ],
  [
    'the agent may not list it',
    (server) => {
      server.mount({ mountPoint: '/bricks/b1' });
      server.fail('/bricks/b1', 'EACCES');
    },
    slot('/bricks/b1'),
    'unreadable',
    'mortar-agent has no permission to list /bricks/b1: run chmod o+rx on it',
  ],
])('a slot is refused because %s', async (_, prepare, configured, code, sentence) => {
  const server = createFakeServer();
  prepare(server);
  const [seen] = await observe(server, configured).look();
  expect(seen).toMatchObject({ problem: { code, sentence }, entries: null });
});

test('a disk that hangs is told of its own slot, and the others are seen', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks/dead' });
  server.mount({ mountPoint: '/bricks/b1' });
  server.hang('/bricks/dead');
  const { clock, look } = observe(server, slot('/bricks/dead'), slot('/bricks/b1'));
  const seen = look();
  await clock.advance(5_000);
  expect(await seen).toMatchObject([
    { problem: { code: 'unreadable', sentence: 'the slot /bricks/dead has not answered for 5s' } },
    { problem: null },
  ]);
  await clock.advance(25_000);
  expect(await look()).toMatchObject([
    { problem: { sentence: 'the slot /bricks/dead has not answered for 30s' } },
    { problem: null },
  ]);
  expect(server.reads.get('/bricks/dead')).toBeLessThanOrEqual(2);
});

const diskOf = (state: SlotDisk['state'], sentence = 'what was found') => ({
  device: '/dev/sdb' as AbsolutePath,
  hasPartition: false,
  state,
  sentence,
  deviceNumber: '8:16',
  sizeBytes: 1e12,
  serial: 'S1',
});
const diskSlot = {
  ...slot('/bricks/b1'),
  disk: { device: '/dev/sdb' as AbsolutePath, serial: 'S1', sizeBytes: null, hasPartition: false },
};
const lookAtSlot = async (server: FakeServer, answer: () => Promise<LookValue<'disks'>>) => {
  const oneAtATime = createOneAtATime(createManualClock());
  const observer = observeSlots(
    () => [diskSlot],
    server.files,
    createMounts(server.files),
    oneAtATime,
    answer,
  );
  return (await observer.look())[0];
};
const mountPoint = '/bricks/b1' as AbsolutePath;

test('a blank disk that is declared is a slot without a problem, and nothing lies in it', async () => {
  const disk = diskOf('blank');
  const seen = await lookAtSlot(createFakeServer(), async () => [{ mountPoint, ...disk }]);
  expect(seen).toEqual({ path: mountPoint, mountPoint, tags: ['fast'], problem: null, entries: [], disk });
});

test.each(['begun', 'refused'] as const)(
  'a disk that is %s is a slot that cannot be used, for what was found on it',
  async (state) => {
    const disk = diskOf(state, '/dev/sdb is not blank: it has ext4 “home”');
    const seen = await lookAtSlot(createFakeServer(), async () => [{ mountPoint, ...disk }]);
    expect(seen).toMatchObject({
      problem: { code: 'disk-refused', sentence: disk.sentence },
      entries: null,
      disk,
    });
  },
);

test('a disk that is mounted is a directory like others', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint });
  server.directory(mountPoint, ['vol1']);
  const seen = await lookAtSlot(server, async () => [{ mountPoint, ...diskOf('mounted') }]);
  expect(seen).toMatchObject({ problem: null, entries: ['vol1'], disk: { state: 'mounted' } });
});

test.each<[string, () => Promise<LookValue<'disks'>>, RegExp]>([
  [
    'root cannot be asked',
    () => Promise.reject(new MortarError('privileged-unavailable', 'no response')),
    /no response/,
  ],
  ['root has read no such declaration', async () => [], /restart mortar-privileged and mortar-agent/],
  [
    'root has read another device',
    async () => [{ mountPoint, ...diskOf('blank'), device: '/dev/sdc' as AbsolutePath }],
    /restart mortar-privileged and mortar-agent/,
  ],
])('when %s, nothing is known of the disk and nothing is offered', async (_, answer, sentence) => {
  const seen = await lookAtSlot(createFakeServer(), answer);
  expect(seen).toMatchObject({
    problem: { code: 'unreadable', sentence: expect.stringMatching(sentence) },
    entries: null,
    disk: null,
  });
});
