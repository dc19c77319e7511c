// A lock between processes that is released when its holder is killed. flock(1) holds it for a `cat` that reads from this process, and the
// kernel closes that pipe when the process ends. A lock file with a PID would need a check for stale locks.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { MortarError } from '../../../../shared/lib/errors.ts';

/** Longer than building a base image on a slow connection, because another process may be building the required one. */
const waitSeconds = 2400;

/** Runs `work` while no other process or task holds the lock of `path`. Throws `conflict` after 40 minutes of waiting. */
export async function withFileLock<T>(path: string, work: () => Promise<T> | T): Promise<T> {
  mkdirSync(dirname(path), { recursive: true });
  const script = 'echo held; exec cat >/dev/null';
  const holder = spawn('flock', ['--wait', `${waitSeconds}`, path, 'sh', '-c', script], {
    stdio: ['pipe', 'pipe', 'ignore'],
    // A separate process group: Ctrl-C in a terminal must not release the lock while the exit handlers still run.
    detached: true,
  });
  const ended = once(holder, 'exit');
  const held = await Promise.race([once(holder.stdout, 'data').then(() => true), ended.then(() => false)]);
  if (!held) throw new MortarError('conflict', `${path} is held by another run for over ${waitSeconds} s`);
  try {
    return await work();
  } finally {
    holder.stdin.end();
    await ended;
  }
}
