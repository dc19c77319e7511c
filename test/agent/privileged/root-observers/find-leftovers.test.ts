// The search for former bricks in a real directory.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findLeftovers } from '../../../../agent/privileged/root-observers/find-leftovers.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';

test('a present brick is never a leftover, also under another name, or if it was not read', async () => {
  const disk = mkdtempSync(join(tmpdir(), 'mortar-leftovers-'));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  for (const brick of ['films', 'films/backup', 'bound', 'slow', 'old one/brick'])
    mkdirSync(`${disk}/${brick}/.glusterfs`, { recursive: true });
  writeFileSync(`${disk}/old one/brick/file`, Buffer.alloc(1e6, 1));
  symlinkSync('films', `${disk}/alias`);
  symlinkSync('bound', `${disk}/mount`);
  const at = (name: string, mountPoint: string | null) =>
    ({ path: `${disk}/${name}`, mountPoint, hasVolumeId: mountPoint !== null || null }) as Brick;
  const bricks = [at('alias', disk), at('mount', `${disk}/mount`), at('slow', null), at('dead', null)];
  expect(await findLeftovers(disk, bricks, runCommand)).toEqual([
    { path: `${disk}/old one/brick`, volumeId: null, bytes: expect.closeTo(1e6, -5) },
  ]);
  expect(await findLeftovers(disk, [at('unreadable', disk)], runCommand)).toBeNull();
});
