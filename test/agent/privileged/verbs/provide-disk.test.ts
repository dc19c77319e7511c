// Creates, enlarges and removes logical volumes in a real volume group on a file, with the commands of the verb. The volumes are not activated:
// many test machines have no device mapper. Needs root and LVM (`apt install lvm2`, or its programs in LVM_DIRECTORY).
import { existsSync } from 'node:fs';
import { mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runStep } from '../../../../agent/privileged/verbs/run-step.ts';
import type { StepEdges } from '../../../../agent/privileged/verbs/verb.ts';
import type { AbsolutePath, ServerName } from '../../../../shared/model/names.ts';
import type { Command } from '../../../../shared/runtime/run-command.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { canMakeLoopDisks } from '../disks/loop-disk.ts';

const mebibyte = 1024 ** 2;
const { LVM_DIRECTORY = '/usr/sbin', LD_LIBRARY_PATH = '' } = process.env;
const lvm = join(LVM_DIRECTORY, 'lvm');
const isPossible = existsSync(lvm) && canMakeLoopDisks();
const group = `mortar-test-${process.pid}`;

describe.skipIf(!isPossible)('a logical volume', () => {
  let directory: string;
  let device: string;
  const limits = { timeoutMs: 60_000, maxOutputBytes: 100_000 };

  /** Runs the LVM command on the device of this test only, without activation. */
  async function run({ file, args, ...rest }: Command) {
    const name = file.slice(file.lastIndexOf('/') + 1);
    const own = ['--driverloaded=n', `--devices=${device}`];
    const inactive = ['--activate=n', '--zero=n', '--wipesignatures=n'];
    const kept = args.filter((word) => !/^--(zero|wipesignatures)=/.test(word));
    const words = [name, ...own, ...(name === 'lvcreate' ? inactive : []), ...kept];
    return runCommand({
      ...rest,
      file: lvm,
      args: words,
      env: { LD_LIBRARY_PATH, LVM_SYSTEM_DIR: directory },
    });
  }

  const provide = (sizeBytes: number | null, volumeGroup: string | null = group) =>
    runStep(
      {
        ...{ kind: 'provide-disk', server: 'any' as ServerName, name: 'mortar-any-1', volumeGroup },
        ...{ mountPoint: '/bricks/mortar-1' as AbsolutePath, sizeBytes },
      },
      { runCommand: run } as unknown as StepEdges,
    );

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'mortar-lvm-'));
    const file = join(directory, 'disk');
    await writeFile(file, '');
    await truncate(file, 200 * mebibyte);
    const { stdout } = await runCommand({ file: 'losetup', args: ['--find', '--show', file], ...limits });
    device = stdout.trim();
    await run({ file: 'pvcreate', args: [device], ...limits });
    expect(await run({ file: 'vgcreate', args: [group, device], ...limits })).toMatchObject({ code: 0 });
  });
  afterAll(async () => {
    if (device !== undefined) await runCommand({ file: 'losetup', args: ['--detach', device], ...limits });
    await rm(directory, { recursive: true });
  });

  test('is created once, enlarged and removed', async () => {
    expect(await provide(50_000_001)).toMatchObject({ kind: 'done' });
    expect(await provide(50_000_001)).toEqual({ kind: 'done', message: 'already done' });
    expect(await provide(100 * mebibyte)).toMatchObject({ kind: 'done' });
    expect(await provide(null)).toMatchObject({ kind: 'done' });
    expect(await provide(null)).toEqual({ kind: 'done', message: 'already done' });
  });

  test('is not created without space or without its group, and the reason is LVM’s', async () => {
    const full = await provide(10_000 * mebibyte);
    expect(full).toMatchObject({ kind: 'failed' });
    expect(full.message).toContain('insufficient free space');
    const missing = await provide(50 * mebibyte, 'missing');
    expect(missing).toMatchObject({ kind: 'busy' });
    expect(missing.message).toContain('Volume group "missing" not found');
    expect(await provide(50 * mebibyte, null)).toMatchObject({ kind: 'refused' });
  });
});

test('a logical volume that has vanished is not created by an enlargement', async () => {
  const programs = new Set<string>();
  const runWithoutVolumes = async ({ file }: Command) => {
    programs.add(file);
    return { code: 0, stdout: '', stderr: '', isTimedOut: false };
  };
  const outcome = await runStep(
    {
      ...{ kind: 'provide-disk', server: 'any' as ServerName, name: 'mortar-any-1', volumeGroup: 'bricks' },
      ...{ mountPoint: '/bricks/mortar-1' as AbsolutePath, sizeBytes: 100 * mebibyte, mustExist: true },
    },
    { runCommand: runWithoutVolumes } as unknown as StepEdges,
  );
  expect([...programs]).toEqual(['/usr/sbin/lvs']);
  expect(outcome).toEqual({
    kind: 'failed',
    message:
      'the logical volume bricks/mortar-any-1 no longer exists: check whether it was renamed or removed',
  });
});
