// Enlarges partitions below a mounted filesystem, on real loop devices with the real programs.
import { mkdtempSync, readFileSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { systemDisks } from '../../../../../agent/privileged/disks/disk-edges.ts';
import { findLayers } from '../../../../../agent/privileged/disks/find-layers.ts';
import { readMounts } from '../../../../../agent/privileged/host/read-mounts.ts';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { canMakeLoopDisks, makeLoopDisk, run } from '../../disks/loop-disk.ts';

const MiB = 1024 ** 2;
const disks = { ...systemDisks, runCommand, filesystem: systemFilesystem };
const edges = { runCommand, disks, readMounts: () => readMounts(systemFilesystem) } as unknown as VerbEdges;

/** A disk of 1 GiB whose table was written when it had 500 MiB. `table` is a script of sfdisk. */
async function enlargedDisk(table: string, index = 1, sectorBytes = 512) {
  const { device: disk, close } = makeLoopDisk(1024 * MiB, false, sectorBytes);
  const small = makeLoopDisk(500 * MiB, false, sectorBytes);
  const directory = mkdtempSync(join(tmpdir(), 'mortar-layers-'));
  const [device, mountPoint] = [`${disk}p${index}`, join(directory, 'mount')];
  const sh = (script: string): string => run('sh', '-ec', `cd ${directory}; ${script}`);
  onTestFinished(() => {
    sh('! mountpoint -q mount || umount mount');
    close();
    small.close();
    rmSync(directory, { recursive: true });
  });
  sh(`printf '${table}\\n' | sfdisk --quiet --no-reread --no-tell-kernel ${small.device}
    dd if=${small.device} of=${disk} bs=64K conv=sparse,fsync status=none
    partx --add ${disk}; mkfs.xfs -q ${device}; mkdir mount; mount ${device} mount`);
  writeFileSync(join(mountPoint, 'file'), 'kept');
  const find = async () => (await findLayers([device], disks)).get(device);
  const layers = (await find())?.map(({ kind, device, sizeBytes }) => ({ kind, device, sizeBytes }));
  const step = { kind: 'grow-layers', mountPoint, device, type: 'xfs', layers } as Step & {
    kind: 'grow-layers';
  };
  const entries = (): string => sh(`partx --raw --output=NR,START,SECTORS,TYPE,UUID,NAME,FLAGS ${disk}`);
  const change = (script: string, options: string) =>
    sh(`printf '${script}\\n' | sfdisk --quiet --no-reread --no-tell-kernel ${options} ${disk}`);
  return { disk, step, sh, find, entries, change };
}

describe.skipIf(!canMakeLoopDisks())('a partition on an enlarged disk', () => {
  test.each([
    ['a GPT', 'label: gpt\\nsize=400M, name=brick, attrs=RequiredPartition', 1, 1022],
    ['a DOS table', 'label: dos\\nsize=400M, bootable', 1, 1022],
    ['an extended partition', 'label: dos\\nsize=450M, type=5\\nstart=2M, size=400M', 5, 1021],
  ])('in %s grows while it is mounted, and keeps all but its size', async (_, table, index, sizeMiB) => {
    const { step, find, entries } = await enlargedDisk(table, index);
    const withoutSizes = (): string => entries().replace(/^(\d+ \d+) \d+/gm, '$1');
    const before = withoutSizes();
    expect(step.layers).toEqual([{ kind: 'partition', device: step.device, sizeBytes: sizeMiB * MiB }]);
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: `enlarged ${step.device}` });
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'already done' });
    await runStep(
      { ...step, kind: 'grow-filesystem', sizeBytesBefore: 1, deviceBytes: sizeMiB * MiB },
      edges,
    );
    const { blocks, bsize } = statfsSync(step.mountPoint);
    expect(blocks * bsize).toBeGreaterThan(900 * MiB);
    expect([withoutSizes(), await find(), readFileSync(join(step.mountPoint, 'file'), 'utf8')]).toEqual([
      before,
      undefined,
      'kept',
    ]);
  });

  test.each([
    ['a GPT', 'label: gpt\\nsize=310M\\nstart=450M, size=8M', 1, 512],
    ['a GPT with sectors of 4096 bytes', 'label: gpt\\nsize=310M\\nstart=450M, size=8M', 1, 4096],
    ['a DOS table that is out of order', 'label: dos\\nstart=450M, size=8M\\nstart=1M, size=310M', 2, 512],
    ['a DOS table with logical ones', 'label: dos\\nsize=310M\\nstart=450M, type=5\\nstart=451M', 1, 512],
  ])('in %s grows only up to the next one', async (_, table, index, sectorBytes) => {
    const { disk, step, sh, entries } = await enlargedDisk(table, index, sectorBytes);
    sh(`dd if=/dev/urandom of=${disk} bs=1M seek=451 count=7 conv=fsync status=none`);
    const others = () => [
      entries().replace(new RegExp(`^(${index} \\d+) \\d+`, 'm'), '$1'),
      sh(`dd if=${disk} bs=1M skip=450 count=8 iflag=direct status=none | md5sum`),
    ];
    const before = others();
    expect((await runStep(step, edges)).kind).toBe('done');
    expect([others(), Number(sh(`blockdev --getsize64 ${step.device}`))]).toEqual([before, 449 * MiB]);
  });

  test('has no room before another logical one, whose record lies between them', async () => {
    const { step } = await enlargedDisk('label: dos\\ntype=5\\nsize=310M\\nstart=450M', 5);
    expect(step.layers).toBeUndefined();
  });

  const single = 'label: gpt\\nsize=400M';

  test('has no room before another one, even if only the kernel still has that', async () => {
    const { disk, step, sh, find } = await enlargedDisk(`${single}\\nsize=50M`);
    sh(`sfdisk --quiet --no-reread --no-tell-kernel --delete ${disk} 2`);
    expect([step.layers, await find()]).toEqual([undefined, undefined]);
  });

  test('stays if the space was taken after the plan', async () => {
    const { step, entries, change } = await enlargedDisk(single);
    change('start=800M, size=50M', '--append');
    const before = entries();
    expect(await runStep(step, edges)).toMatchObject({
      kind: 'refused',
      message: expect.stringContaining('has changed'),
    });
    expect(entries()).toBe(before);
  });

  test.each([
    ['at the next mebibyte', 'label: gpt\\nsize=819100', 401 * MiB],
    ['at the next sector', 'label: dos\\nstart=63, size=803187', 803_250 * 512],
    ['after the record of a logical one', 'label: dos\\nsize=400M', 402 * MiB],
  ])('stays if the filesystem of a deleted partition follows it %s', async (_, table, at) => {
    const { disk, step, sh, entries } = await enlargedDisk(table);
    sh(`truncate -s 8M lost; mkfs.ext4 -q lost
      dd if=lost of=${disk} bs=1M seek=${at} oflag=seek_bytes conv=fsync status=none`);
    const before = entries();
    expect(await runStep(step, edges)).toMatchObject({
      kind: 'failed',
      message: expect.stringContaining('has ext4'),
    });
    expect(entries()).toBe(before);
  });

  test('stays if it is no longer mounted there', async () => {
    const { step, sh, entries } = await enlargedDisk(single);
    const before = entries();
    sh('umount mount');
    expect([(await runStep(step, edges)).kind, entries()]).toEqual(['refused', before]);
  });

  test('is finished after a crash between the table and the kernel', async () => {
    const { step, change } = await enlargedDisk(single);
    change(',1022M', '-N 1');
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: `enlarged ${step.device}` });
  });
});
