// The real mount table of this machine, and files that are none.
import { expect, test } from 'vitest';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

test('the real table has a root, and this directory lies on one of its mounts', async () => {
  const mounts = await readMounts(systemFilesystem);
  expect(mounts.mountAt('/')?.type).toEqual(expect.any(String));
  expect(mounts.visible).toContain(mounts.mountOf(import.meta.dirname));
});

test.each([['/proc/self/status'], ['/proc/self/no-such-file']])('%s is no mount table', async (path) => {
  await expect(readMounts(systemFilesystem, path)).rejects.toMatchObject({ code: 'bad-output' });
});
