// Which quotas of glusterd's list are read from a scratch brick, and whether it is said that some are left out.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { asUuid, gfidLink } from '../../../../agent/privileged/brick/handles.ts';
import { readDirectoryQuotas } from '../../../../agent/privileged/observers/read-directory-quotas.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';
import { canMakeBricks } from '../../../support/agent/made-brick.ts';

const hexOf = (number: number): string => number.toString(16).padStart(32, '0');

/** Reads a brick with `count` limited directories, which are nested or all in the root, and a limit of a deleted one. */
function read(count: number, isNested: boolean, run?: (brick: string) => RunCommand) {
  const storeDirectory = mkdtempSync(join(tmpdir(), 'mortar-quotas-'));
  onTestFinished(() => rmSync(storeDirectory, { recursive: true }));
  const brick = join(storeDirectory, 'brick');
  const linkOf = (number: number): string => join(brick, gfidLink(asUuid(hexOf(number))));
  mkdirSync(dirname(linkOf(1)), { recursive: true });
  symlinkSync('../../..', linkOf(1));
  const numbers = Array.from({ length: count }, (_, at) => at + 2);
  let directory = brick;
  for (const number of numbers) {
    directory = join(isNested ? directory : brick, `d${number}`);
    mkdirSync(directory);
    symlinkSync(`../../00/00/${asUuid(hexOf(isNested ? number - 1 : 1))}/d${number}`, linkOf(number));
  }
  const records = [...numbers, count + 2].map((number) => Buffer.from(`${hexOf(number)}01`, 'hex'));
  mkdirSync(join(storeDirectory, 'vols/films'), { recursive: true });
  const head = Buffer.from('GlusterFS Quota conf | version: v1.2\n');
  writeFileSync(join(storeDirectory, 'vols/films/quota.conf'), Buffer.concat([head, ...records]));
  const printRoot: RunCommand = async () => ({
    ...{ code: 0, signal: null, stderr: '', isTimedOut: false, durationMs: 1 },
    stdout: `# file: ${brick}\ntrusted.glusterfs.quota.size.1=0x${'00'.repeat(24)}\n\n`,
  });
  return readDirectoryQuotas('films', brick, {
    filesystem: systemFilesystem,
    runCommand: run?.(brick) ?? printRoot,
    storeDirectory,
  });
}

test.each([
  [1000, 'side by side', 1000, false],
  [1001, 'side by side', 1000, true],
  [39, 'nested', 39, false],
  [45, 'nested', 39, true],
])('of %s directories %s, %s are read', async (count, shape, length, isPartial) => {
  const found = await read(count, shape === 'nested');
  expect([found?.quotas.length, found?.isPartial]).toEqual([length, isPartial]);
});

test.runIf(canMakeBricks)('a limit is read through the handle of its directory', async () => {
  const found = await read(1, false, (brick) => {
    const limit = ['-n', 'trusted.glusterfs.quota.limit-set.1', '-v', '0x0000000000001000'];
    execFileSync('setfattr', [...limit, brick, join(brick, 'd2')]);
    return runCommand;
  });
  expect(found?.quotas).toEqual([{ path: '/d2', unit: 'bytes', limit: 4096, used: null }]);
});
