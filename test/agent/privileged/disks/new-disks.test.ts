// A loop device that reads as random data, as a new encrypted disk of a cloud does.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { judgeDisk } from '../../../../agent/privileged/disks/judge-disk.ts';
import { withNewDisks } from '../../../../agent/privileged/disks/new-disks.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run } from './loop-disk.ts';
import { noDisks } from './no-disks.ts';

describe.skipIf(!canMakeLoopDisks())('a disk with random content', () => {
  const sizeBytes = 310 * 1024 ** 2;
  let root: string;
  let disk: LoopDisk;

  /** Each judgement is that of a restarted process. */
  const judge = (isNew = true, ageMs = 0) =>
    judgeDisk(
      {
        ...{ mountPoint: join(root, 'slot') as AbsolutePath, device: disk.device as AbsolutePath },
        ...{ serial: null, sizeBytes, hasPartition: false, ...(isNew && { newSince: Date.now() - ageMs }) },
      },
      withNewDisks({
        ...noDisks,
        clock: systemClock,
        ...{ stateDirectory: root, unitDirectory: root, udevDirectory: root, fstabPath: join(root, 'fstab') },
        readMounts: () => readMounts(systemFilesystem),
      }),
    );
  const scramble = (...where: string[]) =>
    run('dd', 'if=/dev/urandom', `of=${disk.device}`, 'conv=fsync', ...where);
  const refusal = (words: string) => ({ kind: 'refused', sentence: expect.stringContaining(words) });

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'mortar-new-'));
    disk = makeLoopDisk(sizeBytes);
    scramble('bs=1M', 'count=5');
  });
  afterEach(() => {
    disk.close();
    rmSync(root, { recursive: true });
  });

  test('is blank only if a provider has just created it', async () => {
    expect(await judge()).toMatchObject({ kind: 'blank' });
    expect(await judge(false)).toMatchObject(refusal('random data'));
    expect(await judge()).toMatchObject({ kind: 'blank' });
  });

  test('is not blank for an agent that first sees it an hour later', async () => {
    expect(await judge(true, 3_600_000)).toMatchObject(refusal('random data'));
    await judge();
    expect(await judge(true, 3_600_000)).toMatchObject({ kind: 'blank' });
  });

  test('is not blank after an operator has encrypted data on it', async () => {
    await judge();
    scramble('bs=1K', 'seek=1', 'count=1');
    expect(await judge()).toMatchObject(refusal('random data'));
  });

  test('is not blank with a filesystem, nor when that has lost its signature', async () => {
    run('mkfs.ext4', '-q', disk.device);
    expect(await judge()).toMatchObject(refusal('ext4'));
    scramble('bs=4K', 'count=1');
    expect(await judge()).toMatchObject(refusal('random data'));
  });
});
