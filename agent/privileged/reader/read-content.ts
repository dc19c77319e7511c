// Reads the content of a file that the reader has found, without changing its times.
import { createHash } from 'node:crypto';
import { closeSync, constants, openSync, readSync } from 'node:fs';
import { type Entry, isFile } from './entry.ts';
import { openAt, pathOnly, pinnedPath, statusAt, unlessGone } from './system-calls.ts';

export interface Range {
  readonly start?: number;
  /** Default: the size that the entry had. */
  readonly end?: number;
  /** Is told how many bytes were read, and may sleep. */
  readonly pace?: (bytes: number) => void;
}

const chunk = Buffer.allocUnsafeSlow(256 * 1024);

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

/** The SHA-256 of a file or of a part of it, in hexadecimal digits. Null as for `withContent`. */
export function digestOf(
  entry: Entry,
  { start = 0, end = entry.status.size, pace }: Range = {},
): string | null {
  return withContent(entry, (file) => {
    const digest = createHash('sha256');
    for (let at = start; at < end; ) {
      const length = readSync(file, chunk, 0, Math.min(chunk.length, end - at), at);
      if (length === 0) break;
      digest.update(chunk.subarray(0, length));
      at += length;
      pace?.(length);
    }
    return digest.digest('hex');
  });
}
