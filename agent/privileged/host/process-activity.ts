// Reads from /proc whether a process still works. The calls are synchronous, as in open-files.ts. A process or thread may end between any
// two reads.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { tryOrNull } from '../../../shared/runtime/failures.ts';

/** The bytes that the process has read from files and sockets. Null if it has ended, or if the kernel does not count them. */
export function bytesReadBy(procDirectory: string, pid: number): number | null {
  const count = /^rchar: (\d+)$/m.exec(readOrEmpty(join(procDirectory, `${pid}`, 'io')))?.[1];
  return count === undefined ? null : Number(count);
}

/** The bytes that the process has read and written; 0 in the same cases. */
export function bytesMovedBy(procDirectory: string, pid: number): number {
  const counts = readOrEmpty(join(procDirectory, `${pid}`, 'io')).matchAll(/^[rw]char: (\d+)$/gm);
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

/** Whether a thread with this name is in uninterruptible sleep (state D), usually while it waits for a disk. */
export function isThreadBlocked(procDirectory: string, pid: number, name: string): boolean {
  const directory = join(procDirectory, `${pid}`, 'task');
  const threads = tryOrNull(() => readdirSync(directory)) ?? [];
  return threads.some((id) => readOrEmpty(join(directory, id, 'stat')).startsWith(`${id} (${name}) D `));
}

function readOrEmpty(path: string): string {
  return tryOrNull(() => readFileSync(path, 'utf8')) ?? '';
}
