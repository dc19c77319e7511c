// The interface for local files. Each function is a call of Node with at most one side effect, so a simulation can replace it and stop a
// process between any two calls. It has only the functions that Mortar needs.
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync } from 'node:fs';
import { mkdir, open, opendir, rename, rm, rmdir } from 'node:fs/promises';
import { isInMemory, lstat, readdir, realpath } from './file-calls.ts';

/** An open file. Written data survives a crash of the process, and after `sync` also a power failure. */
export interface OpenFile {
  /** Reads from the current position. `bytesRead` is 0 at the end. */
  read(
    buffer: Buffer,
    offset: number,
    length: number,
    position: null,
  ): Promise<{ bytesRead: number; buffer: Buffer }>;
  /** Bytes are for files that may not be valid UTF-8. */
  writeFile(text: string | Uint8Array): Promise<void>;
  appendFile(text: string): Promise<void>;
  chmod(mode: number): Promise<void>;
  /** For a directory, this makes its entries survive a power failure. */
  sync(): Promise<void>;
  datasync(): Promise<void>;
  close(): Promise<void>;
}

export interface FileStats {
  isDirectory(): boolean;
  isSymbolicLink(): boolean;
  /** The ID of the filesystem. */
  dev: number;
  uid: number;
  mode: number;
  /** Changes when a file is replaced. Missing in simulations. */
  ino?: number;
  /** Changes with each change of the file, in ms since 1970. Missing in simulations. */
  ctimeMs?: number;
  /** The last change of the content. Missing in simulations. */
  mtimeMs?: number;
  /** The number of hard links. Missing in simulations. */
  nlink?: number;
  /** The allocated space, in units of 512 bytes. Missing in simulations. */
  blocks?: number;
}

/** All functions throw system errors with a `code` such as ENOENT. */
export interface Filesystem {
  /** `wx` creates a new file. `a` appends to a file, and creates it if necessary. `mode` applies only to created files. */
  open(path: string, flags: 'r' | 'wx' | 'a', mode?: number): Promise<OpenFile>;
  /** Does not follow symbolic links. */
  lstat(path: string): Promise<FileStats>;
  realpath(path: string): Promise<string>;
  /** Only for directories that clients cannot fill; see `readFirstNames`. */
  readdir(path: string): Promise<string[]>;
  /** For directories of unknown size. Leaving the loop closes the directory. */
  opendir(path: string): Promise<AsyncIterable<{ name: string }>>;
  /** `recursive` also creates the parents, and accepts an existing directory. */
  mkdir(path: string, options: { mode: number; recursive?: boolean }): Promise<unknown>;
  rename(from: string, to: string): Promise<void>;
  /** Removes an empty directory. */
  rmdir(path: string): Promise<void>;
  /** Removes a file, or with `recursive` a directory and its content. A missing file is not an error. */
  rm(path: string, options: { force: true; recursive?: boolean }): Promise<void>;
  /** Returns a unique part of a file name. */
  randomName(): string;
}

export const systemFilesystem: Filesystem = {
  open: async (path, flags, mode) =>
    flags === 'r' && isInMemory(path) ? openInMemory(path) : open(path, flags, mode),
  lstat,
  realpath,
  readdir,
  opendir,
  mkdir,
  rename,
  rmdir,
  rm,
  randomName: randomUUID,
};

function openInMemory(path: string): OpenFile {
  const descriptor = openSync(path, 'r');
  const refuse = () => Promise.reject(new Error(`${path} is open for reading`));
  return {
    read: async (buffer, offset, length) => ({
      bytesRead: readSync(descriptor, buffer, offset, length, null),
      buffer,
    }),
    writeFile: refuse,
    appendFile: refuse,
    chmod: refuse,
    sync: refuse,
    datasync: refuse,
    close: async () => closeSync(descriptor),
  };
}
