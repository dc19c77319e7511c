// Reads local files for the observers. Reads that a failed disk can block use Node's thread pool, so they block one thread and not the
// agent. Nothing here writes.
import { existsSync, readFileSync } from 'node:fs';
import { opendir, readFile } from 'node:fs/promises';
import { systemCodeOf } from '../../shared/lib/errors.ts';
import { stat, statfs } from '../../shared/runtime/file-calls.ts';
import { readFirstNames, unlessMissing } from '../../shared/runtime/files.ts';

export interface Space {
  sizeBytes: number;
  /** Free space for unprivileged processes (f_bavail). */
  freeBytes: number;
  /** Additional free space reserved for root (f_bfree - f_bavail). */
  rootFreeBytes: number;
  /** 0 if the filesystem has no fixed number of inodes (btrfs). */
  inodes: number;
  inodesFree: number;
}

export interface FileStatus {
  isDirectory: boolean;
  device: number;
  /** ms since 1970, with the fraction stored by the filesystem. */
  modifiedAt: number;
}

export interface Files {
  /**
   * Reads a file of /proc that the kernel creates from memory without blocking. It is read synchronously, because the thread pool costs
   * three times as much. Null if the file does not exist.
   */
  readKernelText(path: string): string | null;
  /** Whether such a file exists, which costs a fifth of reading it. */
  hasKernelFile(path: string): boolean;
  readText(path: string): Promise<string>;
  statfs(path: string): Promise<Space>;
  /** Follows symbolic links. Null if the file does not exist. */
  stat(path: string): Promise<FileStatus | null>;
  /** Returns at most `limit` names in a directory, sorted. */
  list(path: string, limit: number): Promise<string[]>;
}

export const systemFiles: Files = {
  readKernelText(path) {
    try {
      return readFileSync(path, 'utf8');
    } catch (error) {
      // ESRCH: the process ended between open and read.
      if (['ENOENT', 'ESRCH'].includes(systemCodeOf(error) ?? '')) return null;
      throw error;
    }
  },
  hasKernelFile: existsSync,
  readText: (path) => readFile(path, 'utf8'),
  async statfs(path) {
    const { bsize, blocks, bfree, bavail, files, ffree } = await statfs(path);
    return {
      sizeBytes: blocks * bsize,
      freeBytes: bavail * bsize,
      // btrfs estimates the two values independently, so the difference may be negative.
      rootFreeBytes: Math.max(0, bfree - bavail) * bsize,
      inodes: files,
      inodesFree: ffree,
    };
  },
  async stat(path) {
    const status = await unlessMissing(stat(path));
    return status && { isDirectory: status.isDirectory(), device: status.dev, modifiedAt: status.mtimeMs };
  },
  list: async (path, limit) => (await readFirstNames({ opendir }, path, limit)).sort(),
};

/** Returns the time of the last change of a file; null if it does not exist. */
export async function timeOf(path: string, files: Files): Promise<number | null> {
  return (await files.stat(path))?.modifiedAt ?? null;
}
