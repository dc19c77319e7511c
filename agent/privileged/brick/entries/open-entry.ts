// Root's access to files below a directory that clients can change. Each name is opened in the descriptor of its parent, without following
// links, and is then only used through /proc. So a symbolic link never leads out, even if it replaces a directory meanwhile.
// Paths are texts of `pathText`. These calls can hang on a failed disk.
import { type BigIntStats, constants } from 'node:fs';
import { type FileHandle, open, opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { MortarError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { pathBytes, pathText } from '../../../../shared/lib/path-text.ts';

/** O_PATH, which Node has no name for: it also opens links, and neither waits for a pipe nor touches a device. */
const pathOnly = 0o10000000;

/** Only valid until the function that receives it has ended. */
export interface OpenEntry {
  readonly root: string;
  /** Relative to `root`, which itself is ".". */
  readonly path: string;
  /** When it was opened. */
  readonly stats: BigIntStats;
  /** With O_PATH. */
  readonly descriptor: number;
  /** A path to exactly this inode, even if that is a symbolic link, for this process and its programs. They must follow it: no `-h`. */
  readonly pinned: string;
  /** The same for its directory. */
  readonly parent: string;
}

type Use<T> = (entry: OpenEntry) => Promise<T>;

/**
 * Calls `use` with the entry at `path` below the trusted directory `root`. Returns null if it is missing, or if one of its parents is not a
 * real directory. Throws MortarError('bad-input') for a path that is not normalised and relative.
 */
export async function withEntry<T>(root: string, path: string, use: Use<T>): Promise<T | null> {
  const parents = namesIn(path).slice(0, -1);
  let directory = await open(root, pathOnly | constants.O_DIRECTORY);
  try {
    for (const name of parents) {
      const inner = await openIn(pinnedPath(directory), name, constants.O_DIRECTORY);
      if (inner === null) return null;
      await directory.close();
      directory = inner;
    }
    return await withName({ root, path, parent: pinnedPath(directory) }, use);
  } finally {
    await directory.close();
  }
}

/** As `withEntry`, but throws MortarError('not-found'). */
export async function withExisting<T>(root: string, path: string, use: Use<T>): Promise<T> {
  const found = await withEntry(root, path, async (entry) => ({ value: await use(entry) }));
  if (found === null)
    throw new MortarError('not-found', `/${path} does not exist, or is behind a symbolic link`);
  return found.value;
}

/** Calls `use` with the name of `path` in its open directory, where it need not exist. */
export function withPlace<T>(root: string, path: string, use: (place: Buffer) => Promise<T>): Promise<T> {
  return withExisting(root, posix.dirname(path), ({ pinned, stats, path: parent }) => {
    if (!stats.isDirectory()) throw new MortarError('conflict', `/${parent} is not a directory`);
    return use(placeIn(pinned, posix.basename(path)));
  });
}

/** Calls `use` with each entry of `entry`, if that is a directory. To limit the work, `use` must throw. */
export async function forEachChild(entry: OpenEntry, use: Use<void>): Promise<void> {
  if (!entry.stats.isDirectory()) return;
  for await (const { name } of await opendir(entry.pinned, { encoding: 'latin1' })) {
    const path = posix.join(entry.path, pathText(Buffer.from(name, 'latin1')));
    await withName({ root: entry.root, path, parent: entry.pinned }, use);
  }
}

/** The name of `entry` in its open directory. Only for calls that do not follow a link, such as lstat, readlink and unlink. */
export function placeOf({ parent, path }: OpenEntry): Buffer {
  return placeIn(parent, posix.basename(path));
}

export function isSameInode(a: BigIntStats, b: BigIntStats): boolean {
  return a.ino === b.ino && a.dev === b.dev;
}

function namesIn(path: string): string[] {
  const names = path.split('/');
  const isInvalid = (name: string): boolean => /^\.{0,2}$|\/|\\000/.test(pathText(pathBytes(name)));
  if (path !== '.' && names.some(isInvalid))
    throw new MortarError('bad-input', `${path} is not a relative path without "." and ".."`);
  return names;
}

async function withName<T>(
  at: Omit<OpenEntry, 'stats' | 'descriptor' | 'pinned'>,
  use: Use<T>,
): Promise<T | null> {
  const file = await openIn(at.parent, posix.basename(at.path), 0);
  if (file === null) return null;
  try {
    const stats = await file.stat({ bigint: true });
    return await use({ ...at, stats, descriptor: file.fd, pinned: pinnedPath(file) });
  } finally {
    await file.close();
  }
}

async function openIn(directory: string, name: string, flags: number): Promise<FileHandle | null> {
  try {
    return await open(placeIn(directory, name), pathOnly | constants.O_NOFOLLOW | flags);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return null;
    throw error;
  }
}

function placeIn(directory: string, name: string): Buffer {
  return Buffer.from(pathBytes(`${directory}/${name}`));
}

function pinnedPath({ fd }: FileHandle): string {
  return `/proc/${process.pid}/fd/${fd}`;
}
