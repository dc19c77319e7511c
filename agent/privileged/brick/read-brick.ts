// Walks a brick while clients change it: each directory before its entries, in the order of the disk, with shards and without the
// bookkeeping of GlusterFS. It follows no link, and a rename cannot mix up two files. What clients move meanwhile can be missed, or be
// seen twice. It keeps a descriptor and a few names for each level, so its memory does not depend on the number of entries.
import { closeSync } from 'node:fs';
import { describeError, MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { describe, type Entry, isDirectory, pathOf, textOf, type Wanted } from './entry.ts';
import { mostLevels, pinEntry } from './find-entry.ts';
import { readFiles } from './read-files.ts';
import { forListing, type Listed, listSome, openAt, pathOnly, seek, unlessGone } from './system-calls.ts';

export interface WalkOptions extends Wanted {
  /** The path at which it starts. Default: the root. */
  readonly top?: string;
  /** Such an entry is neither returned nor entered. */
  readonly skips?: (entry: Entry) => boolean;
  /** Is told how many entries were read, and may sleep. */
  readonly pace?: (entries: number) => void;
  /** Continues an earlier walk from the same top. */
  readonly after?: Position;
  /** Without it, an entry that the disk cannot read ends the walk with an error. */
  readonly onUnreadable?: (path: string, error: unknown) => void;
}

/** The open directories from the top. It can be stored as JSON. */
export type Position = readonly { readonly name: string; readonly inode: number; readonly offset: string }[];

export interface Walk extends Iterable<Entry> {
  /** After the entry that was last returned. Only valid within the loop. */
  position(): Position;
}

interface Level {
  readonly entry: Entry;
  readonly descriptor: number;
  /** The names that were listed but not yet returned, the next one last. */
  waiting: Listed[];
  offset: bigint;
}

/** A deep level lists little more than the longest name at once. */
const listedBytes = { usual: 8192, deep: 320, usualLevels: 64 };
export const bookkeeping = /^\.glusterfs($|-anonymous-inode-)/;
const shortages = ['EMFILE', 'ENFILE', 'ENOMEM'];

export function readBrick(brick: string, options: WalkOptions = {}): Walk {
  const levels: Level[] = [];
  return {
    [Symbol.iterator]: () => walk(brick, levels, options),
    position: () =>
      levels.map(({ entry, offset }) => ({
        name: entry.name,
        inode: entry.status.inode,
        offset: `${offset}`,
      })),
  };
}

function* walk(brick: string, levels: Level[], options: WalkOptions): Generator<Entry> {
  const { top = '.', skips, pace, after } = options;
  try {
    for (const [entry, file] of pinEntry(brick, top, options)) {
      if (after?.length === 0 || (after === undefined && skips?.(entry))) return;
      if (isDirectory(entry)) levels.push(levelOf(entry, file));
      if (after === undefined) yield entry;
      else resume(levels, after, options);
    }
    for (let level = levels.at(-1); level !== undefined; level = levels.at(-1)) {
      const { entry: parent, descriptor: directory } = level;
      if (level.waiting.length === 0 && !listMore(level, levels.length, options)) {
        levels.pop();
        closeSync(directory);
        continue;
      }
      const files = readFiles(level.waiting, parent, directory, options);
      pace?.(files.length || 1);
      for (const entry of files) {
        take(level);
        if (!skips?.(entry)) yield entry;
      }
      const entry = files.length === 0 ? readPinned(levels, level, take(level), options) : null;
      if (entry !== null) yield entry;
    }
  } finally {
    for (const { descriptor } of levels.splice(0)) closeSync(descriptor);
  }
}

function levelOf(entry: Entry, file: number): Level {
  return { entry, descriptor: openAt(file, '.', forListing), waiting: [], offset: 0n };
}

/** Stops at a directory that is no longer in its place. */
function resume(levels: Level[], position: Position, wanted: Wanted): void {
  for (const [depth, { name, inode, offset }] of position.entries()) {
    const above = levels[depth - 1];
    if (above !== undefined) readPinned(levels, above, name, { ...wanted, skips: () => false });
    const level = levels[depth];
    // One that has replaced it is read from its start.
    if (level?.entry.status.inode !== inode) return;
    level.offset = BigInt(offset);
    seek(level.descriptor, level.offset);
  }
}

/** Returns false at the end of the directory. */
function listMore(level: Level, depth: number, options: WalkOptions): boolean {
  const { entry, descriptor } = level;
  const bytes = depth > listedBytes.usualLevels ? listedBytes.deep : listedBytes.usual;
  while (level.waiting.length === 0) {
    const listed = attempt(() => listSome(descriptor, bytes), entry, null, options) ?? [];
    if (listed.length === 0) return false;
    level.waiting = listed
      .filter(
        ({ name }) => name !== '.' && name !== '..' && !(entry.parent === null && bookkeeping.test(name)),
      )
      .reverse();
  }
  return true;
}

function take(level: Level): string {
  const listed = level.waiting.pop();
  level.offset = listed?.next ?? level.offset;
  return listed?.name ?? '';
}

/** Reads an entry through a descriptor of its own. A directory becomes the next level. */
function readPinned(levels: Level[], level: Level, name: string, options: WalkOptions): Entry | null {
  const { entry: parent, descriptor: directory } = level;
  const file = attempt(() => openAt(directory, name, pathOnly), parent, name, options);
  if (file === null) return null;
  try {
    const entry = attempt(() => describe(file, { parent, name, directory }, options), parent, name, options);
    if (entry === null || options.skips?.(entry)) return null;
    const open = (): number => {
      if (levels.length > mostLevels) throw new Error(`it is more than ${mostLevels} directories deep`);
      return levels.push(levelOf(entry, file));
    };
    if (isDirectory(entry)) attempt(open, parent, name, options);
    return entry;
  } finally {
    closeSync(file);
  }
}

function attempt<T>(call: () => T, parent: Entry, name: string | null, options: WalkOptions): T | null {
  try {
    return unlessGone(call);
  } catch (error) {
    const path = pathOf(name === null ? parent : { ...parent, parent, name });
    if (options.onUnreadable === undefined || shortages.includes(systemCodeOf(error) ?? '')) {
      const shown = path.length > 200 ? `${textOf(path.slice(0, 200))}...` : textOf(path);
      throw new MortarError('command-failed', `cannot read ${shown}: ${describeError(error)}`);
    }
    options.onUnreadable(path, error);
    return null;
  }
}
