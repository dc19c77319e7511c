// What keeps a blank disk from being formatted at the last moment, on a real loop device. No program that writes to it is run.
import { closeSync, mkdtempSync, openSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type DiskEdges, systemDisks } from '../../../../../agent/privileged/disks/disk-edges.ts';
import { readMounts } from '../../../../../agent/privileged/host/read-mounts.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { formatDisk } from '../../../../../agent/privileged/work/slots/format-disk.ts';
import type { AbsolutePath } from '../../../../../shared/model/names.ts';
import { vacancyPath } from '../../../../../shared/model/report/lost-disk.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run } from '../../disks/loop-disk.ts';
import { self } from '../../orders/make-order.ts';

const sizeBytes = 512 * 1024 ** 2;

describe.skipIf(!canMakeLoopDisks())('a blank disk is not formatted', () => {
  let root: string;
  let disk: LoopDisk;
  let disks: DiskEdges;
  /** The programs that would have changed something. */
  let changes: string[];
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'mortar-format-'));
    disk = makeLoopDisk(sizeBytes);
    changes = [];
    disks = {
      ...{ ...systemDisks, procDirectory: '/proc', unitDirectory: root, fstabPath: join(root, 'fstab') },
      declared: () => [declared()],
      filesystem: systemFilesystem,
      readMounts: () => readMounts(systemFilesystem),
      async runCommand(command) {
        if (/wipefs|blkid/.test(command.file)) return runCommand(command);
        changes.push(command.file);
        return { code: 1, signal: null, stdout: '', stderr: 'not run', isTimedOut: false, durationMs: 0 };
      },
    };
  });
  afterEach(() => {
    disk.close();
    rmSync(root, { recursive: true });
  });

  const declared = () => ({
    mountPoint: join(root, 'slot') as AbsolutePath,
    device: disk.device as AbsolutePath,
    ...{ serial: null, sizeBytes, hasPartition: true },
  });
  const format = () =>
    formatDisk.apply({ kind: 'format-disk', server: self, ...declared() }, { disks } as VerbEdges);

  test('unless SCSI shows the UUID whose short form is declared', async () => {
    const page = join(root, 'page');
    const open: typeof systemFilesystem.open = (path, ...others) =>
      systemFilesystem.open(path.endsWith('/vpd_pg80') ? page : path, ...others);
    const wanted = { ...declared(), serial: '5b6dd2fa-7c2a-4f35-9' };
    disks = { ...disks, declared: () => [wanted], filesystem: { ...systemFilesystem, open } };
    const formatWith = (serial: string) => {
      writeFileSync(page, `\0\x80\0\x24${serial}`, 'latin1');
      return formatDisk.apply({ kind: 'format-disk', server: self, ...wanted }, { disks } as VerbEdges);
    };
    expect(await formatWith('5b6dd2fa-7c2a-4f35-8a3c-1d0f5e2f0a01')).toMatchObject({ kind: 'refused' });
    expect(changes).toEqual([]);
    await formatWith('5b6dd2fa-7c2a-4f35-9a3c-1d0f5e2f0a01');
    expect(changes).not.toEqual([]);
  });

  test('instead of a declared one, until that is released', async () => {
    const { mountPoint } = declared();
    disks = { ...disks, declared: () => [{ ...declared(), device: null, serial: 'dead' }] };
    const swap = () =>
      formatDisk.apply(
        { kind: 'format-disk', server: self, ...declared(), hasPartition: false, isUndeclared: true },
        { disks } as VerbEdges,
      );
    expect(await swap()).toMatchObject({ kind: 'refused' });
    expect(changes).toEqual([]);
    writeFileSync(vacancyPath(mountPoint, root), '');
    await swap();
    expect(changes).toEqual(['/usr/sbin/mkfs.xfs']);
  });

  test('while a program writes to it, such as a burn-in test', async () => {
    const file = openSync(disk.device, 'r+');
    try {
      expect(await format()).toEqual({
        kind: 'refused',
        message: expect.stringMatching(/^\/dev\/loop\d+ is open for writing by .+ \(PID \d+\)$/),
      });
    } finally {
      closeSync(file);
    }
    expect([changes, readdirSync(root)]).toEqual([[], []]);
  });

  test('when another program makes a filesystem on it while its unit is written', async () => {
    const rename: typeof systemFilesystem.rename = async (from, to) => {
      run('mkfs.ext4', '-q', '-L', 'data', disk.device);
      await systemFilesystem.rename(from, to);
    };
    disks.filesystem = { ...systemFilesystem, rename };
    expect(await format()).toEqual({
      kind: 'failed',
      message: expect.stringMatching(/is no longer blank: it has ext4 “data”/),
    });
    expect(changes).toEqual([]);
  });

  test('with a partition where the kernel supports none, as on LVM and multipath', async () => {
    const open: typeof systemFilesystem.open = (path, ...others) =>
      systemFilesystem.open(path.endsWith('/ext_range') ? join(root, 'one') : path, ...others);
    run('sh', '-c', `echo 1 >${join(root, 'one')}`);
    disks.filesystem = { ...systemFilesystem, open };
    expect(await format()).toEqual({
      kind: 'refused',
      message: `the kernel supports no partitions on ${disk.device}: declare it with partition = false`,
    });
    expect(changes).toEqual([]);
  });
});
