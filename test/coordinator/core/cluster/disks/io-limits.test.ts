// The table of limits agrees with the kernel: real filesystems on loop devices, as the agent reports them.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systemFiles } from '../../../../../agent/observe/files.ts';
import { observeFilesystems } from '../../../../../agent/observe/filesystems.ts';
import { createMounts } from '../../../../../agent/observe/mounts.ts';
import { whyIoDiffers } from '../../../../../coordinator/core/cluster/disks/io-limits.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Filesystem } from '../../../../../shared/model/report/filesystem.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import { canMakeLoopDisks, makeLoopDisk, run } from '../../../../agent/privileged/disks/loop-disk.ts';
import { buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { healthy } from '../../../../support/plans/replacement-cases.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

/** A volume on XFS with sectors of 512 bytes. */
const ioSets = viewCluster(buildState(healthy), morning).volumes[0]!.subvolumes.map(({ bricks }) => bricks);

async function observe(mountPoint: string): Promise<Filesystem> {
  const mounts = createMounts({
    ...systemFiles,
    readKernelText: () => systemFiles.readKernelText('/proc/self/mountinfo'),
  });
  const oneAtATime = createOneAtATime(createManualClock());
  const all = await observeFilesystems(systemFiles, mounts, oneAtATime, () => new Set([mountPoint])).look();
  return all.find((each) => each.mountPoint === mountPoint) as Filesystem;
}

describe.skipIf(!canMakeLoopDisks())('a slot is refused exactly if a call fails on it', () => {
  const write = 'dd if=/dev/zero of=file bs=512 count=1 seek=1 oflag=direct';
  const label = `touch file && setfattr -n user.long -v ${'x'.repeat(20_000)} file`;

  test.each([
    ['XFS', 512, 'mkfs.xfs -q $1; mount $1 $2', `${write} && ${label}`, null],
    ['XFS that was made for large sectors', 512, 'mkfs.xfs -q -s size=4096 $1; mount $1 $2', write, null],
    ['XFS on large sectors', 4096, 'mkfs.xfs -q $1; mount $1 $2', write, 'sectors of 4096'],
    [
      'a partition on large sectors',
      4096,
      'addpart $1 1 2048 800000; mknod $2.node b $(tr : " " </sys/class/block/$(basename $1)p1/dev); mkfs.xfs -q $2.node; mount $2.node $2',
      write,
      'sectors of 4096',
    ],
    ['ext4 on large sectors', 4096, 'mkfs.ext4 -q $1; mount $1 $2', write, 'sectors of 4096'],
    ['ext4', 512, 'mkfs.ext4 -q -T default $1; mount $1 $2', label, 'attributes of up to 4 KiB'],
  ])('%s', async (_, sectorBytes, script, call, words) => {
    const root = mkdtempSync(join(tmpdir(), 'mortar-io-'));
    const mountPoint = join(root, 'slot');
    const disk = makeLoopDisk(512 * 1024 ** 2, false, sectorBytes);
    try {
      run('sh', '-ec', `mkdir $2; ${script}`, 'sh', disk.device, mountPoint);
      const why = whyIoDiffers(await observe(mountPoint), { volume: 'vol1', options: {}, ioSets }, false);
      const { stderr, status } = spawnSync('sh', ['-c', call], { cwd: mountPoint, encoding: 'utf8' });
      expect([why, status === 0 ? null : stderr]).toEqual(
        words === null
          ? [null, null]
          : [expect.stringContaining(words), expect.stringMatching(/Invalid argument|No space left/)],
      );
    } finally {
      spawnSync('umount', [mountPoint]);
      disk.close();
      rmSync(root, { recursive: true });
    }
  });
});
