// Which filesystems are reported, and with which numbers.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { systemFiles } from '../../../agent/observe/files.ts';
import { chooseMounts, observeFilesystems } from '../../../agent/observe/filesystems.ts';
import { createMounts } from '../../../agent/observe/mounts.ts';
import { createMountTable } from '../../../shared/lib/mount-table.ts';
import { isSilent, mostFilesystems } from '../../../shared/model/report/filesystem.ts';
import { createOneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import { createFakeServer, type FakeServer } from '../../support/agent/fake-server.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

function observe(server: FakeServer, holders: string[] = []) {
  const clock = createManualClock();
  const oneAtATime = createOneAtATime(clock);
  const mounts = createMounts(server.files);
  return { clock, observer: observeFilesystems(server.files, mounts, oneAtATime, () => new Set(holders)) };
}

const realTable = createMountTable(
  readFileSync(join(import.meta.dirname, '../../fixtures/mountinfo/bookworm.txt'), 'utf8'),
);

test.each([
  ['no slot', [], []],
  ['a slot on a bind mount', ['/bricks/bound'], ['/bricks/bound']],
  ['a brick on the root filesystem', ['/'], []],
  ['a slot on nothing', ['/bricks/b9'], []],
])('of a real server with %s: one mount of each disk, and what holds something', (_, holders, expected) => {
  const chosen = chooseMounts(realTable, new Set(holders));
  // The root filesystem, of whatever type, holds the configuration of glusterd.
  expect(chosen.map((mount) => mount.mountPoint)).toEqual(['/', '/bricks/b1', ...expected, '/bricks/ro']);
});

test('a filesystem is told with its device, its options and its space', async () => {
  const server = createFakeServer();
  server.mount({
    mountPoint: '/bricks/b1',
    device: '/dev/vdb',
    deviceNumber: '8:16',
    options: 'rw,relatime',
    superOptions: 'rw,noquota',
    space: { sizeBytes: 2e9, freeBytes: 1.5e9, inodes: 100, inodesFree: 97 },
  });
  const [root, disk] = await observe(server).observer.look();
  expect(root).toMatchObject({ mountPoint: '/', isRoot: true });
  expect(disk).toEqual({
    mountPoint: '/bricks/b1',
    device: '/dev/vdb',
    deviceNumber: '8:16',
    type: 'xfs',
    options: ['rw', 'relatime', 'noquota'],
    isReadOnly: false,
    isRoot: false,
    sizeBytes: 2e9,
    deviceBytes: null,
    freeBytes: 1.5e9,
    rootFreeBytes: 0,
    inodes: 100,
    inodesFree: 97,
  });
});

test('a mount point with a newline in its name is left out, because no brick may lie there', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks\\012evil' });
  expect((await observe(server).observer.look()).map((each) => each.mountPoint)).toEqual(['/']);
});

test('where more are mounted than a report holds, those with bricks, slots and glusterd’s store are told', async () => {
  const server = createFakeServer();
  for (let at = 0; at <= mostFilesystems; at += 1) {
    server.mount({ mountPoint: `/b/${String(at).padStart(4, '0')}`, deviceNumber: `9:${at}` });
  }
  const seen = await observe(server, ['/b/1000']).observer.look();
  expect(seen.length).toBe(mostFilesystems);
  expect(seen.slice(0, 3).map(({ mountPoint }) => mountPoint)).toEqual(['/', '/b/1000', '/b/0000']);
});

test('a disk that hangs has the reason in its entry, the others their numbers, and it is asked once for all looks', async () => {
  const server = createFakeServer();
  server.mount({ mountPoint: '/bricks/dead' });
  server.mount({ mountPoint: '/bricks/b1', device: '/dev/vdc', deviceNumber: '8:32' });
  const release = server.hang('/bricks/dead');
  const { clock, observer } = observe(server);
  const first = observer.look();
  await clock.advance(5_000);
  expect(await first).toMatchObject([
    { mountPoint: '/', sizeBytes: expect.any(Number) },
    { mountPoint: '/bricks/b1', sizeBytes: expect.any(Number) },
    { mountPoint: '/bricks/dead', error: 'the filesystem on /bricks/dead has not answered for 5s' },
  ]);
  await clock.advance(25_000);
  expect(await observer.look()).toMatchObject([
    {},
    { mountPoint: '/bricks/b1', sizeBytes: expect.any(Number) },
    { mountPoint: '/bricks/dead', error: 'the filesystem on /bricks/dead has not answered for 30s' },
  ]);
  expect(server.reads.get('/bricks/dead')).toBe(1);
  release();
  await clock.advance(1);
  expect((await observer.look()).some(isSilent)).toBe(false);
});

test('on this machine the numbers of / are those of statfs', async () => {
  const space = await systemFiles.statfs('/');
  expect(space.sizeBytes).toBeGreaterThan(space.freeBytes);
  expect(space.freeBytes).toBeGreaterThan(0);
  expect(Number.isInteger(space.sizeBytes)).toBe(true);
});
