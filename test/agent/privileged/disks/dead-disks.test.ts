// A real filesystem on a loop device whose signature is lost: what is remembered of it, and that it does not count as blank.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { withDeadDisks } from '../../../../agent/privileged/disks/dead-disks.ts';
import { judgeDisk } from '../../../../agent/privileged/disks/judge-disk.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { type LostDiskEdges, watchLostDisks } from '../../../../agent/privileged/observers/lost-disks.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run, unmountDisk } from './loop-disk.ts';
import { noDisks } from './no-disks.ts';

describe.skipIf(!canMakeLoopDisks())('a disk of a brick', () => {
  const sizeBytes = 310 * 1024 ** 2;
  let root: string;
  let mountPoint: AbsolutePath;
  let disk: LoopDisk;
  let edges: LostDiskEdges;

  /** Each look is that of a restarted process. Without `pendingHeals`, the brick cannot be read. */
  async function look(pendingHeals: number | null = null): Promise<Brick | undefined> {
    const isUp = pendingHeals !== null;
    const state = { isUp, pendingHeals, hasVolumeId: isUp || null, mountPoint: isUp ? mountPoint : null };
    return (await watchLostDisks(edges)([{ path: `${mountPoint}/deep/brick`, ...state } as Brick]))[0];
  }
  const judge = (device = disk.device, place = mountPoint) =>
    judgeDisk(
      { mountPoint: place, device: device as AbsolutePath, serial: null, sizeBytes, hasPartition: false },
      edges,
    );
  const zero = () => run('dd', 'if=/dev/zero', `of=${disk.device}`, 'bs=1M', 'count=4', 'conv=fsync');
  const refusal = (words: string) => ({ kind: 'refused', sentence: expect.stringContaining(words) });

  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), 'mortar-dead-'));
    mountPoint = join(root, 'slot') as AbsolutePath;
    disk = makeLoopDisk(sizeBytes);
    run('mkfs.ext4', '-q', disk.device);
    run('mount', '--mkdir', disk.device, mountPoint);
    mkdirSync(`${mountPoint}/deep/brick/file`, { recursive: true });
    edges = withDeadDisks({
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
    } satisfies LostDiskEdges);
    await look(0);
  });
  afterEach(() => {
    spawnSync('umount', [mountPoint]);
    disk.close();
    rmSync(root, { recursive: true });
  });

  test('is known to have had only bricks', async () => {
    await unmountDisk(disk, mountPoint);
    expect((await look())?.lastKnown).toEqual({ pendingHeals: 0, files: null, otherData: [] });
  });

  test('is known to have had pending heals and other data', async () => {
    const otherData = [`${mountPoint}/deep/photo`, `${mountPoint}/notes`];
    for (const path of otherData) writeFileSync(path, '');
    expect((await look(7))?.lastKnown).toBeUndefined();
    await unmountDisk(disk, mountPoint);
    expect((await look())?.lastKnown).toEqual({ pendingHeals: 7, files: null, otherData });
  });

  test('is not blank for any slot while the brick belongs on it, but another disk is', async () => {
    await unmountDisk(disk, mountPoint);
    zero();
    expect(await judge()).toMatchObject(refusal('xfs_repair'));
    expect(await judge(disk.device, join(root, 'other') as AbsolutePath)).toMatchObject(
      refusal('xfs_repair'),
    );
    const other = makeLoopDisk(sizeBytes);
    expect(await judge(other.device).finally(other.close)).toMatchObject({ kind: 'blank' });
  });

  test('is known by its content after the brick is replaced, until that is overwritten', async () => {
    await unmountDisk(disk, mountPoint);
    run('wipefs', '--all', '--force', disk.device);
    expect((await look())?.lostDisk?.state).toBe('missing');
    await watchLostDisks(edges)([]);
    expect(await judge()).toMatchObject(refusal(`dd if=/dev/zero of=${disk.device} bs=1M count=4`));
    zero();
    expect(await judge()).toMatchObject(refusal('a damaged ext4 filesystem, which e2fsck'));
    run('mkfs.ext4', '-q', disk.device);
    run('wipefs', '--all', '--force', disk.device);
    expect(await judge()).toMatchObject({ kind: 'blank' });
  });
});
