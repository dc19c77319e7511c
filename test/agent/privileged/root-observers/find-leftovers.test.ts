// The search for former bricks in a real directory.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findLeftovers } from '../../../../agent/privileged/root-observers/find-leftovers.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

test('a present brick is never a leftover, also behind a symbolic link', async () => {
  const disk = mkdtempSync(join(tmpdir(), 'mortar-leftovers-'));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  for (const brick of ['films', 'films/backup', 'old one/brick'])
    mkdirSync(`${disk}/${brick}/.glusterfs`, { recursive: true });
  writeFileSync(`${disk}/old one/brick/file`, Buffer.alloc(1e6, 1));
  symlinkSync('films', `${disk}/alias`);
  expect(await findLeftovers(disk, [`${disk}/alias`], runCommand)).toEqual([
    { path: `${disk}/old one/brick`, volumeId: null, bytes: expect.closeTo(1e6, -5) },
  ]);
  expect(await findLeftovers(disk, [`${disk}/unreadable`], runCommand)).toBeNull();
});
