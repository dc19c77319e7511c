// The printed lock in a real shell. chattr only records its arguments; the labs run the real one.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { lockMountPoint } from '../../../../shared/model/volume/lock-mount-point.ts';

test.each([
  ['an empty directory is locked', 'mkdir "a b"', '+i a b/\n'],
  ['so is one behind a link', 'mkdir real; ln -s real "a b"', '+i a b/\n'],
  ['one with a hidden file is not', 'mkdir "a b"; touch "a b/.file"', ''],
  ['nor is the root of an empty mount', 'mkdir "a b"; ln -s /bin/true mountpoint', ''],
])('%s, and the mount follows although chattr fails', (_, setup, locked) => {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-lock-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'chattr'), '#!/bin/sh\necho "$*"; exit 1\n', { mode: 0o755 });
  const script = `${setup}; ${lockMountPoint("'a b'")} && echo mount`;
  const env = { PATH: `${cwd}:/usr/bin:/bin` };
  expect(execFileSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' })).toBe(`${locked}mount\n`);
});
