// The shares on a brick: one program reads all of them, and what cannot be read is unknown.
import { expect, test } from 'vitest';
import { readBrickShares } from '../../../../agent/privileged/root-observers/read-brick-attributes.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';

const names = (found: readonly string[]) => ({ ...systemFilesystem, readdir: async () => [...found] });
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

test('returns null if nothing could be read', async () => {
  expect(await readBrickShares('/b', names(['photos']), printing(''))).toBeNull();
});
