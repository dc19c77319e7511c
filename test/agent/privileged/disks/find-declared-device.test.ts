// Which disk a declaration without a path means: exactly one, or none.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { DeclaredDisk, DiskEdges } from '../../../../agent/privileged/disks/disk-edges.ts';
import { systemDisks } from '../../../../agent/privileged/disks/disk-edges.ts';
import {
  findDeclaredDevice,
  whyDeclaredTwice,
} from '../../../../agent/privileged/disks/find-declared-device.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createRandom } from '../../../simulation/gluster/create-random.ts';
import { createSimulatedPool } from '../../../simulation/gluster/pool.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

const GiB = 1024 ** 3;
const blank = (device: string, sizeGiB: number) => ({
  mountPoint: `/later${device}`,
  device,
  sizeBytes: sizeGiB * GiB,
  type: null,
});

function createEdges(...all: DeclaredDisk[]): DiskEdges {
  const clock = createManualClock();
  const filesystems = [
    { mountPoint: '/bricks/one', device: '/dev/vdb', sizeBytes: 10 * GiB },
    blank('/dev/vdc', 10),
    blank('/dev/vdd', 40),
    blank('/dev/dm-0', 40),
    blank('/dev/md127', 50),
    blank('/dev/zd0', 50),
  ];
  const pool = createSimulatedPool({
    clock,
    random: createRandom(1),
    servers: [{ name: 'one', filesystems }],
  });
  const { runCommand, filesystem, devices } = pool.server('one');
  return {
    ...{ ...systemDisks, declared: () => all, procDirectory: '/proc', runCommand, filesystem, devices },
    readMounts: () => readMounts(filesystem),
  };
}

const bySize = (mountPoint: string, sizeGiB: number): DeclaredDisk => ({
  ...{ mountPoint: mountPoint as AbsolutePath, device: null, serial: null, hasPartition: false },
  sizeBytes: sizeGiB * GiB,
});

const find = async (declared: DeclaredDisk) => {
  const found = await findDeclaredDevice(declared, createEdges(declared));
  return found.ok ? found.device.path : found.sentence;
};

test('the only disk of that size is meant', async () => {
  expect(await find(bySize('/bricks/new', 40))).toBe('/dev/vdd');
});

test('a device that the kernel makes is not meant by its size', async () => {
  expect(await find(bySize('/bricks/new', 50))).toBe('no disk has 50 GiB (53687091200 bytes)');
});

test('of two disks of that size neither is meant, and both are named', async () => {
  expect(await find(bySize('/bricks/new', 10))).toBe(
    '/dev/vdb and /dev/vdc have 10 GiB (10737418240 bytes): declare the disk by its serial number',
  );
});

/** Edges on which all disks have these files in /sys. */
function withSysFiles(declared: DeclaredDisk, files: Record<string, string>): DiskEdges {
  const edges = createEdges(declared);
  const { filesystem } = edges;
  const directory = mkdtempSync(join(tmpdir(), 'mortar-sys-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const open: typeof filesystem.open = (path, ...others) =>
    basename(path) in files
      ? systemFilesystem.open(join(directory, basename(path)), ...others)
      : filesystem.open(path, ...others);
  return { ...edges, filesystem: { ...filesystem, open } };
}

const gonePath = { device: '/dev/gone' as DeclaredDisk['device'] };

test.each([
  ['its size', {}],
  ['its path', gonePath],
])('a disk that is declared with %s is missing if no disk has its serial number', async (_, marks) => {
  const declared = { ...bySize('/bricks/new', 10), serial: 'S1', ...marks };
  const found = await findDeclaredDevice(declared, withSysFiles(declared, { serial: 'S2' }));
  expect(found).toMatchObject({ ok: false, isMissing: true });
});

test.each([
  ['has failed and lost its size', { size: '0' }, {}],
  ['was resized', { size: '2048' }, {}],
  ['has lost its path', {}, gonePath],
])('a disk that %s is not missing', async (_, files, marks) => {
  const declared = { ...bySize('/bricks/new', 10), serial: 'S1', ...marks };
  const found = await findDeclaredDevice(declared, withSysFiles(declared, { serial: 'S1', ...files }));
  expect(found).toEqual({ ok: false, sentence: expect.stringContaining('S1 is attached, but') });
});

test('of two paths to one disk, which have the same serial number, neither is meant', async () => {
  const two = { ...bySize('/bricks/new', 10), serial: 'S1' };
  expect(await findDeclaredDevice(two, withSysFiles(two, { serial: 'S1\n' }))).toEqual({
    ok: false,
    sentence: expect.stringMatching(
      /^\/dev\/vdb and .*: declare the disk by its path below \/dev\/disk\/by-id$/,
    ),
  });
});

test('of two disks whose UUIDs begin with the declared serial number, neither is meant', async () => {
  const serial = '5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01';
  const two = { ...bySize('/bricks/new', 10), serial: serial.slice(0, 20) };
  const found = await findDeclaredDevice(two, withSysFiles(two, { serial }));
  expect(found).toEqual({ ok: false, sentence: expect.stringMatching(/^\/dev\/vdb and \/dev\/vdc have/) });
});

test('of two disks of that size the one is meant that is mounted where it should be', async () => {
  expect(await find(bySize('/bricks/one', 10))).toBe('/dev/vdb');
});

test('a size or a serial number that no disk has means none', async () => {
  expect(await find(bySize('/bricks/new', 30))).toBe('no disk has 30 GiB (32212254720 bytes)');
  expect(await find({ ...bySize('/bricks/new', 40), serial: 'S9' })).toBe(
    'no disk has the serial number S9 and 40 GiB (42949672960 bytes)',
  );
});

test('a disk that two declarations mean is told with both', async () => {
  const one = bySize('/bricks/new', 40);
  const other = { ...bySize('/bricks/other', 40), device: '/dev/vdd' as AbsolutePath };
  const why = async (...all: DeclaredDisk[]) => {
    const edges = createEdges(...all);
    const found = await findDeclaredDevice(one, edges);
    return found.ok ? whyDeclaredTwice(one, found.device, edges) : 'not found';
  };
  expect(await why(one)).toBeNull();
  expect(await why(one, bySize('/bricks/other', 10))).toBeNull();
  expect(await why(one, other)).toBe('/dev/vdd is declared for /bricks/new and for /bricks/other as well');
  expect(await why(one, bySize('/bricks/other', 40))).toBe(
    '/dev/vdd is declared for /bricks/new and for /bricks/other as well',
  );
});
