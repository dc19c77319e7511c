// Real filesystems on loop devices that fail, vanish or are unmounted. Only udev's data and the thin pool are made up. The lab tests XFS.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { type LostDiskEdges, watchLostDisks } from '../../../../agent/privileged/observers/lost-disks.ts';
import type { VerbEdges } from '../../../../agent/privileged/orders/table.ts';
import { mountDisk } from '../../../../agent/privileged/work/slots/mount-disk.ts';
import { releaseDisk } from '../../../../agent/privileged/work/slots/release-disk.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run } from '../disks/loop-disk.ts';
import { noDisks } from '../disks/no-disks.ts';
import { self } from '../orders/make-order.ts';

describe.skipIf(!canMakeLoopDisks())('a disk with ext4', () => {
  let root: string;
  let mountPoint: AbsolutePath;
  let disk: LoopDisk;
  let edges: LostDiskEdges;
  const brick = (isUp: boolean) =>
    ({
      path: `${mountPoint}/deep/brick`,
      isUp,
      hasVolumeId: isUp || null,
      mountPoint: isUp ? mountPoint : null,
    }) as Brick;
  /** Each look is that of a restarted process. */
  const look = async (isUp = false) => (await watchLostDisks(edges)([brick(isUp)]))[0]?.lostDisk;
  const fail = (): void => writeFileSync(`/sys/fs/ext4/${basename(disk.device)}/trigger_fs_error`, 'test');

  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), 'mortar-lost-'));
    mountPoint = join(root, 'slot') as AbsolutePath;
    disk = makeLoopDisk(16 * 1024 ** 2);
    mkdirSync(mountPoint);
    run('mkfs.ext4', '-q', '-e', 'remount-ro', disk.device);
    run('mount', disk.device, mountPoint);
    writeFileSync(join(root, `b${await noDisks.devices.numberAt(disk.device)}`), 'E:ID_SERIAL_SHORT=WD-1\n');
    edges = {
      ...noDisks,
      ...{ stateDirectory: root, unitDirectory: root, udevDirectory: root, fstabPath: join(root, 'fstab') },
      readMounts: () => readMounts(systemFilesystem),
      oneAtATime: { run: (_key, _limit, call) => call(), isOutstanding: () => false },
      log: {
        debug() {},
        info() {},
        warn: (fields) => expect.unreachable(JSON.stringify(fields)),
        error() {},
      },
    };
    expect(await look(true)).toBeUndefined();
  });
  afterEach(() => {
    spawnSync('umount', [mountPoint]);
    disk.close();
    rmSync(root, { recursive: true });
  });

  test('has failed until it works again, even while it is unmounted', async () => {
    fail();
    expect(await look()).toEqual({ state: 'failed', mountPoint, device: disk.device, serial: 'WD-1' });
    run('umount', mountPoint);
    expect(await look()).toMatchObject({ state: 'failed' });
    run('mount', disk.device, mountPoint);
    expect(await look()).toBeUndefined();
  });

  test('has failed if it refuses writes, although no mount option shows that', async () => {
    const stopped = { ...brick(true), isUp: false, pendingHeals: 0 };
    const lookAtStopped = async () => (await watchLostDisks(edges)([stopped]))[0]?.lostDisk;
    const mounts = await edges.readMounts();
    expect(await lookAtStopped()).toBeUndefined();
    fail();
    edges = { ...edges, readMounts: async () => mounts };
    expect(await lookAtStopped()).toMatchObject({ state: 'failed', mountPoint });
  });

  test('is unmounted, and missing once another disk has its name', async () => {
    run('umount', mountPoint);
    expect(await look()).toMatchObject({ state: 'unmounted', mountPoint });
    run('wipefs', '--all', '--force', disk.device);
    expect(await look()).toMatchObject({ state: 'missing', serial: 'WD-1' });
  });

  test('is neither dead nor released if an operator has made it read-only', async () => {
    run('mount', '-o', 'remount,ro', mountPoint);
    expect(await look()).toBeUndefined();
    const result = await releaseDisk.apply({ kind: 'release-disk', server: self, mountPoint }, {
      disks: edges as VerbEdges['disks'],
    } as VerbEdges);
    expect(result).toEqual({ kind: 'refused', message: expect.stringContaining('has not failed') });
  });

  test('is not dead if an operator has made another of its mounts read-only', async () => {
    const other = join(root, 'other');
    mkdirSync(other);
    run('mount', '--bind', mountPoint, other);
    run('mount', '-o', 'remount,ro', other);
    expect(await look().finally(() => run('umount', other))).toBeUndefined();
  });

  test('is not hidden by mounting a disk above it', async () => {
    const step = { kind: 'mount-disk', server: self, mountPoint: root as AbsolutePath } as const;
    expect(await mountDisk.apply(step, { readMounts: edges.readMounts } as VerbEdges)).toEqual({
      kind: 'refused',
      message: `${mountPoint} is mounted below ${root}: unmount it first`,
    });
  });

  test.each([
    [false, 'shut-down'],
    [true, 'failed'],
  ])('on a thin pool whose disk is broken (%s) is %s', async (isBroken, state) => {
    const below = makeLoopDisk(8 * 1024 ** 2, isBroken);
    const slaves = `/sys/dev/block/${await edges.devices.numberAt(disk.device)}/slaves`;
    writeFileSync(join(root, 'uuid'), 'LVM-abc-tpool\n');
    const filesystem: typeof systemFilesystem = {
      ...systemFilesystem,
      readdir: async (path) => (path === slaves ? [basename(below.device)] : systemFilesystem.readdir(path)),
      open: (path, ...others) =>
        systemFilesystem.open(path.endsWith('/dm/uuid') ? join(root, 'uuid') : path, ...others),
    };
    edges = { ...edges, filesystem };
    fail();
    expect(await look().finally(below.close)).toMatchObject({ state });
  });
});
