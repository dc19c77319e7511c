// Finds the inodes that the programs of this host have open. With performance.open-behind, a client does not tell the bricks of a file that
// it has not read yet, so only its own host knows. Reads no mount, because one may hang.
import { readFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { tryOrNull } from '../../../../shared/runtime/failures.ts';
import { listFileLinks, listProcesses, readProcessName } from '../../host/open-files.ts';

const filesPerTurn = 1_000;

/** In decimal, of all programs except bricks. */
export async function findOpenInodes(procDirectory: string): Promise<Set<string>> {
  const inodes = new Set<string>();
  let count = 0;
  for (const pid of listProcesses(procDirectory)) {
    if (readProcessName(procDirectory, pid) === 'glusterfsd') continue;
    for (const link of listFileLinks(procDirectory, pid)) {
      const inode = inodeAt(link);
      if (inode !== undefined) inodes.add(inode);
      count += 1;
      if (count % filesPerTurn === 0) await nextTurn();
    }
  }
  return inodes;
}

/** Whether an inode can be the second half of a random gfid, whose first bit is always set. This also finds the mounts of containers. */
export function isOfGluster(inode: string): boolean {
  return BigInt(inode) >= 2n ** 63n;
}

/** Linux shows them since 5.14. */
export function showsInodes(procDirectory: string): boolean {
  return inodeAt(`${procDirectory}/self/fd/0`) !== undefined;
}

function inodeAt(link: string): string | undefined {
  const text = tryOrNull(() => readFileSync(link.replace('/fd/', '/fdinfo/'), 'utf8'));
  return /\nino:\t(\d+)\n/.exec(text ?? '')?.[1];
}
