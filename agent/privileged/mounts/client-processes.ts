// Finds the glusterfs processes that serve mounts, by their command lines.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { listProcesses, readProcessName } from '../root-observers/open-files.ts';

export interface ClientProcess {
  readonly pid: number;
  readonly mountPoint: string;
  /** Its command line. */
  readonly words: readonly string[];
}

/** Usually oldest first. After a lazy unmount, a mount point can have several. */
export async function findClientProcesses(
  procDirectory: string,
  mountPoints: ReadonlySet<string>,
): Promise<ClientProcess[]> {
  const found: ClientProcess[] = [];
  for (const pid of listProcesses(procDirectory)) {
    if (readProcessName(procDirectory, pid) !== 'glusterfs') continue;
    const commandLine = await readFile(join(procDirectory, `${pid}`, 'cmdline'), 'utf8').catch(() => '');
    const words = commandLine.split('\0');
    const mountPoint = words.findLast((word) => mountPoints.has(word));
    if (mountPoint !== undefined) found.push({ pid, mountPoint, words });
  }
  return found;
}
