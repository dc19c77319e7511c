// A brick whose files were deleted by hand still has their links in .glusterfs.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createHealIndexReader } from '../../../../agent/privileged/brick/read-heal-index.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { readBrickDisk } from '../../../../agent/privileged/observers/read-brick-disk.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

test.each<[string, string[], number[] | null, boolean | null]>([
  ['has files', ['.glusterfs', 'films'], [600], false],
  ['was emptied', ['.glusterfs', '.shard', 'lost+found'], [600], true],
  ['is new', ['.glusterfs'], [2, 2, 2, 2, 3], null],
  ['could not be counted', ['.glusterfs'], null, null],
  ['cannot be read', [], [600], null],
])('the root of a brick that %s', async (_, names, held, isRootEmpty) => {
  const root = mkdtempSync(join(tmpdir(), 'mortar-brick-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const brick = join(root, 'brick');
  for (const name of names) mkdirSync(join(brick, name), { recursive: true });
  const disk = await readBrickDisk(brick, await readMounts(filesystem), {
    filesystem,
    readHealIndex: createHealIndexReader({ filesystem, runCommand }),
    countHeld: async () => held && { held },
  });
  expect(disk.isRootEmpty).toBe(isRootEmpty);
});
