// Tests in a separate process whether a mounted filesystem responds. A hanging mount blocks its caller forever, and a process can be
// killed, unlike a thread.
import { spawn } from 'node:child_process';

export type ProbeAnswer =
  { readonly kind: 'answers' } | { readonly kind: 'failed'; readonly message: string };

/**
 * Resolves when the process that reads `mountPoint` has really ended, which may be never. It is killed after `limitMs`. Throws if it cannot
 * be started.
 */
export type ProbeMount = (mountPoint: string, limitMs: number) => Promise<ProbeAnswer>;

/** Whether the mount has lost its client process, or that has lost its bricks. */
export function isDisconnected(answer: ProbeAnswer): boolean {
  return (
    answer.kind === 'failed' &&
    /Transport endpoint is not connected|Software caused connection abort/.test(answer.message)
  );
}

/** Longer than the messages of stat(1). */
const maxMessageChars = 400;

/** statfs is never cached: it reaches the client process, and from there the bricks. */
export const probeMount: ProbeMount = (mountPoint, limitMs) =>
  new Promise((resolve, reject) => {
    const child = spawn('/usr/bin/stat', ['--file-system', '--format=%S', '--', mountPoint], {
      cwd: '/',
      env: { PATH: '/usr/bin:/bin', LC_ALL: 'C' },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let message = '';
    const timer = setTimeout(() => child.kill('SIGKILL'), limitMs);
    child.stderr.on('data', (chunk: Buffer) => {
      message = (message + chunk.toString('utf8')).slice(0, maxMessageChars);
    });
    child.once('error', (error) => {
      clearTimeout(timer);
      reject(error);
    });
    child.once('close', (code) => {
      clearTimeout(timer);
      if (code === 0) resolve({ kind: 'answers' });
      else
        resolve({ kind: 'failed', message: message.trim() || 'it was stopped because it did not respond' });
    });
  });
