// Opens the content of a file that the reader has found, without changing its times.
import { closeSync, constants, openSync } from 'node:fs';
import { type Entry, isFile } from './entry.ts';
import { openAt, pathOnly, pinnedPath, statusAt, unlessGone } from './system-calls.ts';

/** Calls `use` with a descriptor for reading. Returns null unless the name still leads to the same regular file. */
export function withContent<T>(entry: Entry, use: (descriptor: number) => T): T | null {
  const pinned = isFile(entry) ? unlessGone(() => openAt(entry.directory, entry.name, pathOnly)) : null;
  if (pinned === null) return null;
  let file: number | undefined;
  try {
    const { inode, mode } = statusAt(pinned, '');
    if (inode !== entry.status.inode || (mode & constants.S_IFMT) !== constants.S_IFREG) return null;
    file = openSync(pinnedPath(pinned), constants.O_RDONLY | constants.O_NOATIME);
    return use(file);
  } finally {
    closeSync(pinned);
    if (file !== undefined) closeSync(file);
  }
}
