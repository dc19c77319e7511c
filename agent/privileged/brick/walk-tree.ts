// Walks a brick while clients change it: each directory before its entries, in the order of the disk, with shards and without the
// bookkeeping of GlusterFS. It follows no link, and a rename cannot mix up two files. What clients move meanwhile can be missed, or be
// seen twice. Its memory depends on the depth, and not on the number of entries.
import { closeSync } from 'node:fs';
import { describeError, MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { type Entry, isDirectory, noAttributes, pathOf, textOf, type Wanted } from './entry.ts';
import { isBookkeeping } from './own-entries.ts';
import { pinEntry, readEntry } from './read-entry.ts';
import {
  enter,
  forListing,
  type Listed,
  listSome,
  openAt,
  pathOnly,
  seek,
  statusAt,
  unlessGone,
  workingDirectory,
} from './system-calls.ts';

export interface WalkOptions extends Wanted {
  /** The path at which it starts. Default: the root. */
  readonly top?: string;
  /** Such an entry is neither returned nor entered. */
  readonly skips?: (entry: Entry) => boolean;
  /** Reads only directories, and what the filesystem lists without a type. */
  readonly skipsFiles?: boolean;
  /** Also enters `.glusterfs`, and the anonymous inodes, where a heal parks the directories of users. */
  readonly withBookkeeping?: boolean;
  /** Is called after the last entry of each directory below the top. */
  readonly onLeft?: (directory: Entry) => void;
  /** Is told how many entries were read, and may sleep. */
  readonly pace?: (entries: number) => void;
  /** Continues an earlier walk from the same top. */
  readonly after?: Position;
  /** Without it, an entry that the disk cannot read ends the walk with an error. */
  readonly onUnreadable?: (path: string, error: unknown, mayBeDirectory: boolean) => void;
}

/** The open directories from the top. It can be stored as JSON. */
export type Position = readonly { readonly name: string; readonly inode: number; readonly offset: string }[];

export interface Walk extends Iterable<Entry> {
  /** After the entry that was last returned. Only valid within the loop. */
  position(): Position;
}

type Named = Pick<Listed, 'name' | 'mayBeDirectory'>;

interface Level {
  readonly entry: Entry;
  /** `closed` while the walk is far below it. */
  descriptor: number;
  /** The names that were listed but not yet returned, the next one last. */
  waiting: Listed[];
  offset: bigint;
}

/** Only so that a level's 500 bytes fit in memory: clients can nest directories without end. A path has 2,048 levels at most. */
export const mostLevels = 100_000;
/** Of the levels above these, only the top keeps its descriptor and its names. */
const openLevels = 64;
const closed = -1;
const listedBytes = 8192;
/** Two changes within one tick of the filesystem's clock leave the same time. The coarsest has seconds. */
const tickMs = 1_100;
/** A file can have thousands. */
const mostAttributes = 2_000;
const home = openAt(workingDirectory, '.', pathOnly);
const shortages = ['EMFILE', 'ENFILE', 'ENOMEM'];

export function walkTree(brick: string, options: WalkOptions): Walk {
  const levels: Level[] = [];
  return {
    [Symbol.iterator]: () => walk(brick, levels, options),
    position: () => positionOf(levels),
  };
}

function positionOf(levels: readonly Level[]): Position {
  return levels.map(({ entry, offset }) => ({
    name: entry.name,
    inode: entry.status.inode,
    offset: `${offset}`,
  }));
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
      if (level.waiting.length === 0 && !listMore(level, options)) {
        const parent = levels.at(-2);
        ascend(levels, options);
        if (parent && parent === levels.at(-1))
          options.onLeft?.({ ...level.entry, directory: parent.descriptor });
        continue;
      }
      const files = readFiles(level, options);
      pace?.(files.length || 1);
      for (const entry of files) {
        take(level);
        if (!skips?.(entry)) yield entry;
      }
      const entry = files.length === 0 ? readPinned(levels, level, take(level), options) : null;
      if (entry !== null) yield entry;
    }
  } finally {
    for (const level of levels.splice(0)) close(level);
  }
}

function levelOf(entry: Entry, file: number): Level {
  return { entry, descriptor: openAt(file, '.', forListing), waiting: [], offset: 0n };
}

function close(level: Level): void {
  if (level.descriptor !== closed) closeSync(level.descriptor);
  [level.descriptor, level.waiting] = [closed, []];
}

function descend(levels: Level[], entry: Entry, file: number): void {
  if (levels.length > mostLevels) throw new Error(`it is more than ${mostLevels} directories deep`);
  levels.push(levelOf(entry, file));
  const far = levels.length > openLevels + 1 ? levels.at(-openLevels - 1) : undefined;
  if (far !== undefined) close(far);
}

/** A closed parent is opened from below. If a client has moved the directory out of it, it is searched from the top. */
function ascend(levels: Level[], options: WalkOptions): void {
  const [finished, parent] = [levels.pop() as Level, levels.at(-1)];
  try {
    if (parent?.descriptor !== closed) return;
    parent.descriptor = unlessGone(() => openAt(finished.descriptor, '..', forListing)) ?? closed;
    if (parent.descriptor !== closed && statusAt(parent.descriptor, '').inode === parent.entry.status.inode) {
      seek(parent.descriptor, parent.offset);
      return;
    }
    const position = positionOf(levels);
    for (const level of levels.splice(1)) close(level);
    resume(levels, position, options);
  } finally {
    close(finished);
  }
}

/** Stops at a directory that is no longer in its place. */
function resume(levels: Level[], position: Position, wanted: Wanted): void {
  for (const [depth, { name, inode, offset }] of position.entries()) {
    const above = levels[depth - 1];
    if (above !== undefined)
      readPinned(levels, above, { name, mayBeDirectory: true }, { ...wanted, skips: () => false });
    const level = levels[depth];
    // One that has replaced it is read from its start.
    if (level?.entry.status.inode !== inode) return;
    [level.offset, level.waiting] = [BigInt(offset), []];
    seek(level.descriptor, level.offset);
  }
}

/** Returns false at the end of the directory. */
function listMore(level: Level, options: WalkOptions): boolean {
  const { entry, descriptor } = level;
  const hasBookkeeping = entry.parent === null && !options.withBookkeeping;
  while (level.waiting.length === 0) {
    const listed = attempt(() => listSome(descriptor, listedBytes), entry, null, options) ?? [];
    if (listed.length === 0) return false;
    level.waiting = listed
      .filter(({ name }) => name !== '.' && name !== '..' && !(hasBookkeeping && isBookkeeping(name)))
      .filter(({ mayBeDirectory }) => mayBeDirectory || !options.skipsFiles)
      .reverse();
  }
  return true;
}

function take(level: Level): Named {
  const listed = level.waiting.pop() as Listed;
  level.offset = listed.next;
  return listed;
}

/** Reads an entry through a descriptor of its own. A directory becomes the next level. */
function readPinned(levels: Level[], level: Level, named: Named, options: WalkOptions): Entry | null {
  const [{ entry: parent, descriptor: directory }, { name }] = [level, named];
  const file = attempt(() => openAt(directory, name, pathOnly), parent, named, options);
  if (file === null) return null;
  try {
    const entry = attempt(
      () => readEntry(file, { parent, name, directory }, options),
      parent,
      named,
      options,
    );
    if (entry === null || options.skips?.(entry)) return null;
    if (isDirectory(entry)) attempt(() => descend(levels, entry, file), parent, named, options);
    return entry;
  } finally {
    closeSync(file);
  }
}

/**
 * The fast way to read the waiting files, up to the first directory: by their names, without a descriptor for each. That takes several
 * calls for a file, so the result only counts if the time of the directory proves that none of its names has changed meanwhile.
 */
function readFiles({ waiting, entry: parent, descriptor: directory }: Level, wanted: Wanted): Entry[] {
  if (waiting.at(-1)?.mayBeDirectory !== false) return [];
  const files: Entry[] = [];
  try {
    const { ctimeMs } = statusAt(directory, '');
    if (Math.abs(Date.now() - ctimeMs) < tickMs) return [];
    enter(directory);
    for (let at = waiting.length - 1, attributes = 0; attributes < mostAttributes; at -= 1) {
      const listed = waiting[at];
      const entry =
        listed?.mayBeDirectory === false ? readFile(listed.name, parent, directory, wanted) : null;
      if (entry === null || isDirectory(entry)) break;
      files.push(entry);
      if (entry.attributes !== noAttributes) attributes += Object.keys(entry.attributes).length;
    }
    return statusAt(directory, '').ctimeMs === ctimeMs ? files : [];
  } catch (error) {
    return leaveToDescriptor(error) ?? [];
  } finally {
    enter(home);
  }
}

function readFile(name: string, parent: Entry, directory: number, wanted: Wanted): Entry | null {
  try {
    return readEntry(name, { parent, name, directory }, wanted);
  } catch (error) {
    return leaveToDescriptor(error);
  }
}

/** The second attempt tells a deleted file from an unreadable one. */
function leaveToDescriptor(error: unknown): null {
  if (systemCodeOf(error) === null) throw error;
  return null;
}

function attempt<T>(call: () => T, parent: Entry, named: Named | null, options: WalkOptions): T | null {
  try {
    return unlessGone(call);
  } catch (error) {
    const path = pathOf(named === null ? parent : { ...parent, parent, name: named.name });
    if (options.onUnreadable === undefined || shortages.includes(systemCodeOf(error) ?? '')) {
      const shown = path.length > 200 ? `${textOf(path.slice(0, 200))}...` : textOf(path);
      throw new MortarError('command-failed', `cannot read ${shown}: ${describeError(error)}`);
    }
    options.onUnreadable(path, error, named?.mayBeDirectory ?? true);
    return null;
  }
}
