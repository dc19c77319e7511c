// Freezes a filesystem of a server. Processes that wait for it cannot be killed, so a guard outside of the server and the test run thaws it
// when the test ends in any way.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Server } from '../servers/server.ts';

const guardScript = 'read -t 400; fsfreeze --unfreeze .';

/** Runs `work` while the filesystem at `mountPoint` is frozen. `work` may thaw it. */
export async function whileFrozen(
  server: Server,
  mountPoint: string,
  work: () => Promise<void>,
): Promise<void> {
  const guard = spawn('bash', ['-c', guardScript], {
    cwd: `/proc/${server.init().pid}/root${mountPoint}`,
    // Without the marker by which the run ends its processes.
    env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' },
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  await once(guard, 'spawn');
  const ended = once(guard, 'exit');
  try {
    await server.sh(`fsfreeze --freeze ${mountPoint}`);
    await work();
  } finally {
    guard.stdin.end();
    await ended;
  }
}
