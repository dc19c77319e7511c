// Finds the inodes that the programs of this host have open or mapped. With performance.open-behind, a client does not tell the bricks of a file that
// it has not read yet, so only its own host knows. Reads no mount, because one may hang.
import { readdirSync, readFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { tryOrNull } from '../../../../shared/runtime/failures.ts';
import { listFileLinks, listProcesses, listProcessesNamed, readProcessName } from '../../host/open-files.ts';

const filesPerTurn = 1_000;
const ofGluster = /^(gluster|glusterd|glusterfs|glusterfsd|glfsheal)$/;

/** In decimal, of all programs except bricks. Only for the reader, because the maps of a program can hang with its mount. */
export async function findOpenInodes(procDirectory: string): Promise<Set<string>> {
  const inodes = new Set<string>();
  let count = 0;
  for (const pid of listProcesses(procDirectory)) {
    if (readProcessName(procDirectory, pid) === 'glusterfsd') continue;
    for (const [, inode = ''] of readOf(procDirectory, pid, 'maps').matchAll(/^(?:\S+ ){4}(\d+) /gm))
      inodes.add(inode);
    for (const link of listFileLinks(procDirectory, pid)) {
      const inode = inodeAt(link);
      if (inode !== undefined) inodes.add(inode);
      count += 1;
      if (count % filesPerTurn === 0) await nextTurn();
    }
  }
  return inodes;
}

/**
 * The task that finds those which can belong to a volume, also in containers. A mount shows the second half of a random gfid, whose first
 * bit is always set, or with enable-ino32 any number of 32 bits.
 */
export async function findOpenOfVolumes({ procDirectory }: { procDirectory: string }): Promise<string[]> {
  const hasShort = listProcessesNamed(procDirectory, 'glusterfs').some((pid) =>
    readOf(procDirectory, pid, 'cmdline').includes('--enable-ino32'),
  );
  const least = hasShort ? 1n : 2n ** 63n;
  return [...(await findOpenInodes(procDirectory))].filter((inode) => BigInt(inode) >= least);
}

/** The task that names the programs which use a volume without a mount. Their open files cannot be seen. */
export function findLibraryUsers({ procDirectory }: { procDirectory: string }): string[] {
  const users = listProcesses(procDirectory).flatMap((pid) => {
    const name = readProcessName(procDirectory, pid);
    const threads = ofGluster.test(name) ? [] : tryOrNull(() => readdirSync(`${procDirectory}/${pid}/task`));
    const usesLibrary = threads?.some((id) =>
      readOf(procDirectory, pid, `task/${id}/comm`).startsWith('glfs_'),
    );
    // Geo-replication has such threads too.
    return usesLibrary && readOf(procDirectory, pid, 'maps').includes('/libgfapi.so') ? name : [];
  });
  return [...new Set(users)];
}

function readOf(procDirectory: string, pid: number, file: string): string {
  return tryOrNull(() => readFileSync(`${procDirectory}/${pid}/${file}`, 'latin1')) ?? '';
}

/** Linux shows them since 5.14. */
export function showsInodes(procDirectory: string): boolean {
  return inodeAt(`${procDirectory}/self/fd/0`) !== undefined;
}

function inodeAt(link: string): string | undefined {
  const text = tryOrNull(() => readFileSync(link.replace('/fd/', '/fdinfo/'), 'utf8'));
  return /\nino:\t(\d+)\n/.exec(text ?? '')?.[1];
}
