// Runs the real find on a small gfid store.
import { link, mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createDirectoryCounter } from '../../../../agent/privileged/observers/count-directories.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

test('counts the links of directories in the sample, once for each count of the entries', async () => {
  const brick = await mkdtemp(join(tmpdir(), 'mortar-count-'));
  onTestFinished(() => rm(brick, { recursive: true }));
  const [inside, outside] = [join(brick, '.glusterfs/02/ab'), join(brick, '.glusterfs/04/ab')];
  for (const directory of [inside, outside]) {
    await mkdir(directory, { recursive: true });
    for (const name of ['one', 'two', 'of-user']) await symlink('../..', join(directory, name));
    await writeFile(join(directory, 'file'), '');
  }
  await link(join(inside, 'of-user'), join(brick, 'link'));
  const count = createDirectoryCounter(runCommand);
  const held = [130, 520];
  expect(await count(brick, held)).toBe(2 * 64);
  await symlink('../..', join(inside, 'three'));
  expect([await count(brick, held), await count(brick, [...held])]).toEqual([2 * 64, 3 * 64]);
  expect(await count(brick, [0, 3, 12, 50, 200])).toBeNull();
});
