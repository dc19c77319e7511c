// The one way to read a brick or a mounted part of a volume. It loads koffi, so only the tasks of the reader may import it.
import { closeSync, lstatSync, readlinkSync } from 'node:fs';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { attribute, placesIn, volumeIdIn } from './attributes.ts';
import { type Attributes, type Entry, isDirectory, type Wanted, type WithMode } from './entry.ts';
import { asDigits, gfidLink, handleOf, recordedPlaceIn, rootGfid } from './handles.ts';
import { pinEntry } from './read-entry.ts';
import { forListing, listSome, openAt, unlessGone } from './system-calls.ts';
import { mostLevels, type Walk, type WalkOptions, walkTree } from './walk-tree.ts';

/** A path relative to the root, which itself is ".", or a gfid. */
export type Place = string | { readonly gfid: string };

type Use<T> = (entry: Entry, descriptor: number) => T;

/** What cannot be read is never taken for missing: each function throws then. */
export interface Tree {
  readonly root: string;
  /**
   * Calls `use` with an entry and its O_PATH descriptor, which are valid until it returns. Returns null if there is none. By its gfid, a
   * directory is found at its path, and any other entry as its handle.
   */
  at<T>(place: Place, wanted: Wanted, use: Use<T>): T | null;
  walk(options?: WalkOptions): Walk;
  /** Those of one directory, in the order of the disk. It reads no inodes. */
  names(path: string): Iterable<string>;
  /** Null without a handle. With `isFollowed`, that of the directory to which it leads; null too if the kernel cannot follow it. */
  inodeOfHandle(gfid: string, isFollowed: boolean): number | null;
  /** By the handles alone, which can be out of date. Null if the directory or a parent has none. */
  pathOfDirectory(gfid: string): string | null;
  /** The sorted paths in `placeAttributes`, which can be out of date. A file can have thousands. */
  pathsOfFile(attributes: Attributes, most?: number): string[];
}

const listedBytes = 32_768;
/** The handle of a directory leads to that of its parent. */
const toHandle = /^\.\.\/\.\.\/..\/..\//;

/** Holds nothing open. With `volumeId`, it throws as `requireBrick` does. */
export function openTree(root: string, volumeId?: string): Tree {
  if (volumeId !== undefined) requireBrick(root, volumeId);

  function atPath<T>(path: string, wanted: Wanted, use: Use<T>): T | null {
    for (const [entry, descriptor] of pinEntry(root, path, wanted)) return use(entry, descriptor);
    return null;
  }

  function atGfid<T>(gfid: string, wanted: Wanted, use: Use<T>): T | null {
    if (!/^[0-9a-f]{32}$/.test(gfid)) throw new MortarError('bad-input', `${gfid} is not a gfid`);
    const path = pathOfDirectory(root, gfid);
    return atPath(path ?? gfidLink(gfid), { ...wanted, gfid: true }, (entry, descriptor) => {
      // Without a gfid of its own, a symbolic link is the handle of a directory that has no path.
      const isIt = path === null ? entry.target === null || entry.gfid !== null : entry.gfid === gfid;
      return isIt ? use(entry, descriptor) : null;
    });
  }

  const tree: Tree = {
    root,
    at: (place, wanted, use) =>
      typeof place === 'string' ? atPath(place, wanted, use) : atGfid(asDigits(place.gfid), wanted, use),
    walk: (options = {}) => walkTree(root, options),
    *names(path) {
      for (const [entry, descriptor] of pinEntry(root, path, {})) yield* namesIn(entry, descriptor);
    },
    inodeOfHandle(gfid, isFollowed) {
      try {
        return unlessGone(() => lstatSync(`${handleOf(root, gfid)}${isFollowed ? '/.' : ''}`).ino);
      } catch (error) {
        if (systemCodeOf(error) === 'ELOOP') return null;
        throw error;
      }
    },
    pathOfDirectory: (gfid) => pathOfDirectory(root, asDigits(gfid)),
    pathsOfFile: (attributes, most) =>
      placesIn(attributes)
        .slice(0, most)
        .flatMap(({ parent, name }) => {
          const directory = tree.pathOfDirectory(parent);
          return directory === null ? [] : directory === '.' ? name : `${directory}/${name}`;
        })
        .sort(),
  };
  return tree;
}

/** Throws unless `brick` belongs to that volume. An empty mount point must not be taken for an empty brick. */
export function requireBrick(brick: string, volumeId: string): void {
  const wanted = { attributes: [attribute.volumeId] };
  const found = unlessGone(() => openTree(brick).at('.', wanted, ({ attributes }) => volumeIdIn(attributes)));
  if (found === null || asDigits(found) !== asDigits(volumeId))
    throw new MortarError('command-failed', `the disk of ${brick} is not mounted`);
}

/** None unless `entry`, which `descriptor` pins, is a directory. */
export function* namesIn(entry: WithMode, descriptor: number): Generator<string> {
  const directory = isDirectory(entry) ? unlessGone(() => openAt(descriptor, '.', forListing)) : null;
  if (directory === null) return;
  try {
    for (;;) {
      const listed = unlessGone(() => listSome(directory, listedBytes)) ?? [];
      if (listed.length === 0) return;
      for (const { name } of listed) if (name !== '.' && name !== '..') yield name;
    }
  } finally {
    closeSync(directory);
  }
}

export function pathOfDirectory(brick: string, gfid: string): string | null {
  const names: string[] = [];
  for (let at = gfid; at !== rootGfid;) {
    const handle = handleOf(brick, at);
    const stats = unlessGone(() => lstatSync(handle));
    // The handle of a client's symbolic link is a hard link to it. Damaged handles can form a circle.
    if (!stats?.isSymbolicLink() || stats.nlink > 1 || names.length > mostLevels) return null;
    const target = unlessGone(() => readlinkSync(handle, 'latin1')) ?? '';
    const place = toHandle.test(target) ? recordedPlaceIn(target.replace(toHandle, '')) : null;
    if (place === null) return null;
    names.push(place.name);
    at = asDigits(place.parent);
  }
  return names.reverse().join('/') || '.';
}
