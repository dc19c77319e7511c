// Reading many bricks, or the shares on one, with one program. What it cannot answer is left for one program per brick, or is unknown.

import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import {
  readAllBrickAttributes,
  readBrickAttributes,
  readBrickShares,
} from '../../../../agent/privileged/brick/read-brick-attributes.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { type CommandResult, type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';
import { canMakeBricks, makeBrick } from '../../../support/agent/made-brick.ts';

const volumeId = '748d9401-d47a-491c-9951-64c83628e3cf';
const attribute = `trusted.glusterfs.volume-id=0x${volumeId.replaceAll('-', '')}\n`;
const result = (over: Partial<CommandResult>): CommandResult => ({
  ...{ code: 0, signal: null, stdout: '', stderr: '', isTimedOut: false, durationMs: 1 },
  ...over,
});

test('returns the bricks that getfattr could read, by path', async () => {
  const commands: (readonly string[])[] = [];
  const found = await readAllBrickAttributes(['/b/1', '/b/a\\b', '/b/gone'], async ({ args }) => {
    commands.push(args);
    const stdout = `# file: /b/1\ntrusted.afr.dirty=0x000001\n${attribute}\n# file: /b/a\\134b\n${attribute}\n`;
    return result({ code: 1, stdout });
  });
  expect(commands).toHaveLength(1);
  expect([...found]).toMatchObject([
    ['/b/1', { kind: 'read', volumeId, isRootDirty: true }],
    ['/b/a\\b', { kind: 'read', volumeId, isRootDirty: false }],
  ]);
});

test.each([
  [
    'if a disk does not respond',
    async () => result({ isTimedOut: true, stdout: `# file: /b/1\n${attribute}` }),
  ],
  [
    'without getfattr',
    async () => {
      throw new MortarError('command-failed', 'cannot run getfattr');
    },
  ],
])('returns nothing %s', async (_, runCommand) => {
  expect([...(await readAllBrickAttributes(['/b/1', '/b/2'], runCommand))]).toEqual([]);
});

// getfattr leaves out a value that it cannot read, and still ends with 0.
test.each([
  ['trusted.glusterfs.volume-id: Input/output error', '', 'unknown'],
  ['trusted.afr.dirty: Structure needs cleaning', `# file: /b/1\n${attribute}`, 'unknown'],
  ['trusted.afr.dirty: No such attribute', `# file: /b/1\n${attribute}`, 'read'],
])('a root with "%s"', async (problem, stdout, kind) => {
  const run = async () => result({ stdout, stderr: `/b/1: ${problem}\n` });
  expect(await readBrickAttributes('/b/1', run)).toMatchObject({ kind });
  expect((await readAllBrickAttributes(['/b/1', '/b/2'], run)).has('/b/1')).toBe(kind === 'read');
});

describe('readBrickShares', () => {
  const names = (found: readonly string[]) => ({
    ...systemFilesystem,
    opendir: async () => Readable.from(found.map((name) => ({ name }))),
  });
  const printing =
    (stdout: string): RunCommand =>
    async () => ({ code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 1 });
  const brick = '# file: /b\ntrusted.glusterfs.quota.size.1=0x0000000000000001\n\n';

  test('returns limit and use', async () => {
    const share =
      '# file: /b/shares/photos\ntrusted.glusterfs.quota.limit-set.1=0x0000000001400000ffffffffffffffff\ntrusted.glusterfs.quota.size.1=0x0000000000001000000000000000000000000000000000001\n';
    expect(await readBrickShares('/b', names(['photos']), printing(brick + share))).toEqual([
      { name: 'photos', limitBytes: 20 * 1024 ** 2, usedBytes: 4096 },
    ]);
  });

  test('starts no program without shares', async () => {
    const run: RunCommand = () => Promise.reject(new Error('started'));
    expect(await readBrickShares('/b', names([]), run)).toEqual([]);
    expect(await readBrickShares('/b', names(['No share', '# file: x\n']), run)).toEqual([]);
    expect(await readBrickShares('/no/brick', systemFilesystem, run)).toEqual([]);
  });

  test('returns null if clients have filled the directory', async () => {
    const many = Array.from({ length: 10_001 }, (_, at) => `file${at}`);
    expect(await readBrickShares('/b', names(many), printing(brick))).toBeNull();
  });

  test.each([
    ['/b/shares/photos: trusted.glusterfs.quota.limit-set.1: Input/output error', 0, null],
    ['getfattr: /b/shares/photos: Input/output error', 1, null],
    ['getfattr: /b/shares/photos: No such file or directory', 1, []],
  ])('tells an unreadable share from none: %s', async (line, code, shares) => {
    const run = async () => result({ code, stdout: brick, stderr: `${line}\n` });
    expect(await readBrickShares('/b', names(['photos']), run)).toEqual(shares);
  });

  // One to a dead mount of the server would make all shares unknown.
  test.runIf(canMakeBricks)('follows a link to the brick, but no link of a client', async () => {
    const { path, sh } = makeBrick();
    sh(`mkdir -p shares/photos; setfattr -n trusted.glusterfs.quota.limit-set.1 -v 0x0000000000001000 shares/photos
      ln -s photos shares/alias; ln -s loop shares/loop; ln -s brick ../link`);
    expect(await readBrickShares(join(path, '../link'), systemFilesystem, runCommand)).toEqual([
      { name: 'photos', limitBytes: 4096, usedBytes: null },
    ]);
  });

  test('returns null if nothing could be read', async () => {
    expect(await readBrickShares('/b', names(['photos']), printing(''))).toBeNull();
  });
});
