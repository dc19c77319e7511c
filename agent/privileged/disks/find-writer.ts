// Finds a program that has a disk open for writing, such as a burn-in test, shred or a virtual machine. Most of them do not claim the disk.
// The files of /proc are read synchronously, because they are in memory and thousands of thread pool calls would cost ten times as much.
import { lstatSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { tryOrNull } from '../../../shared/runtime/failures.ts';

/** Returns the first program that writes to the device file with the number `rdev`, as `badblocks (PID 812)`; null if there is none. */
export function findWriter(rdev: number, procDirectory = '/proc'): string | null {
  for (const pid of readdirSync(procDirectory)) {
    if (!/^[0-9]+$/.test(pid)) continue;
    const directory = join(procDirectory, pid);
    // A process may end or close a file between any two reads.
    const files = tryOrNull(() => readdirSync(join(directory, 'fd'))) ?? [];
    if (files.some((file) => isWriting(join(directory, 'fd', file), rdev))) {
      return `${tryOrNull(() => readFileSync(join(directory, 'comm'), 'utf8'))?.trim()} (PID ${pid})`;
    }
  }
  return null;
}

/** The link's mode shows how the file was opened (proc_pid_fd(5)). Only device files are followed, because others may be on a hanging disk. */
function isWriting(link: string, rdev: number): boolean {
  return (
    tryOrNull(() => readlinkSync(link))?.startsWith('/dev/') === true &&
    tryOrNull(() => statSync(link))?.rdev === rdev &&
    ((tryOrNull(() => lstatSync(link))?.mode ?? 0) & 0o200) !== 0
  );
}
