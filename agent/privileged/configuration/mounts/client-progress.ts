// Tells a slow client process from a hanging one by the data that it moves. A probe can wait for minutes behind the writes of others.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HostEdges } from '../../host/host-edges.ts';
import { listProcessesNamed } from '../../host/open-files.ts';
import { bytesMovedBy } from '../../host/process-activity.ts';

/** More than the pings and log lines of a client that only waits for some minutes. */
const leastBytes = 32 * 1024;

/** The last sign of work during one silence of a mount. */
export interface Progress {
  /** Identifies the silence. */
  readonly silentSince: number;
  readonly bytes: number;
  /** A time of `clock.elapsed`, so setting the clock ends no mount. */
  readonly at: number;
}

/** Returns `before` unless the clients of `unit` have worked since. */
export async function readProgress(
  { unit, silentSince }: { unit: string; silentSince: number },
  before: Progress | undefined,
  { clock, procDirectory }: Pick<HostEdges, 'clock' | 'procDirectory'>,
): Promise<Progress> {
  const clients = await listClients(procDirectory, unit);
  const bytes = clients.reduce((sum, pid) => sum + bytesMovedBy(procDirectory, pid), 0);
  const isStill = before?.silentSince === silentSince && Math.abs(bytes - before.bytes) < leastBytes;
  return isStill ? before : { silentSince, bytes, at: clock.elapsed() };
}

/** The PIDs of the client processes in a mount unit. After a lazy unmount, an earlier one can still serve open files. */
export async function listClients(procDirectory: string, unit: string): Promise<number[]> {
  const clients: number[] = [];
  for (const pid of listProcessesNamed(procDirectory, 'glusterfs')) {
    const groups = await readFile(join(procDirectory, `${pid}`, 'cgroup'), 'utf8').catch(() => '');
    // systemd puts an underscore before names that the kernel could use, such as `memory.mount`.
    if (groups.replaceAll('/_', '/').includes(`/${unit}\n`)) clients.push(pid);
  }
  return clients;
}
