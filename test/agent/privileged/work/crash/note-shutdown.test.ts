// The script that runs at a shutdown, with the real sync. Only systemctl is replaced.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shutdownScript } from '../../../../../agent/privileged/work/crash/note-shutdown.ts';

test.each([
  ['bricks of this and of other servers', ['own', 'elsewhere'], true],
  ['a brick that cannot be synced', ['own', 'elsewhere', 'broken'], false],
])('a shutdown with %s', (_, names, isOrderly) => {
  // A sync of a filesystem in memory does not wait for a disk.
  const store = mkdtempSync(join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'note-shutdown-'));
  onTestFinished(() => rmSync(store, { recursive: true }));
  for (const name of ['vols/v/bricks', 'own']) mkdirSync(join(store, name), { recursive: true });
  symlinkSync('broken', join(store, 'broken'));
  for (const name of names) writeFileSync(join(store, 'vols/v/bricks', name), `path=${store}/${name}\n`);
  const note = join(store, 'note');
  spawnSync('/bin/sh', ['-c', `systemctl() { echo stopping; }\n${shutdownScript}`], {
    env: { PATH: process.env.PATH, store, note },
  });
  expect(existsSync(note)).toBe(isOrderly);
});
