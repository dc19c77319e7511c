// Reads many entries of a brick with few programs, and each only once. The calls follow each other, so a failed disk blocks one thread.
import type { BigIntStats } from 'node:fs';
import { opendir } from 'node:fs/promises';
import { pathText } from '../../../shared/lib/path-text.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { type EntryAttributes, gfidIn, readAllAttributes } from './entries/entry-attributes.ts';
import { gfidLink, pathOfDirectory } from './entries/gfid-paths.ts';
import { type OpenEntry, withEntry } from './entries/open-entry.ts';

export interface ReadEntry {
  readonly path: string;
  readonly stats: BigIntStats;
  readonly attributes: EntryAttributes;
}

/** Missing entries are left out. */
type ReadEntries = ReadonlyMap<string, ReadEntry>;

export interface BrickReader {
  readonly root: string;
  byPath(paths: readonly string[]): Promise<ReadEntries>;
  /** The path of a directory is its own, that of all others their link in .glusterfs. */
  byGfid(gfids: readonly string[]): Promise<ReadEntries>;
  /** The first names in the directory at `path`; null if there is no such directory. */
  namesIn(path: string, most: number): Promise<string[] | null>;
}

/** Each needs two descriptors. */
const mostOpen = 100;

export function createBrickReader(root: string, runCommand: RunCommand): BrickReader {
  const known = new Map<string, ReadEntry>();

  /** Opens `paths` within each other, because an entry is only valid inside its `withEntry`. */
  async function readTogether([path, ...rest]: readonly string[], open: readonly OpenEntry[]): Promise<true> {
    if (path !== undefined)
      return (
        (await withEntry(root, path, (entry) => readTogether(rest, [...open, entry]))) ??
        readTogether(rest, open)
      );
    const attributes = await readAllAttributes(open, runCommand);
    for (const [at, { path, stats }] of open.entries())
      known.set(path, { path, stats, attributes: attributes[at] ?? {} });
    return true;
  }

  async function byPath(paths: readonly string[]): Promise<ReadEntries> {
    const unread = [...new Set(paths)].filter((path) => !known.has(path));
    while (unread.length > 0) await readTogether(unread.splice(0, mostOpen), []);
    return new Map(paths.flatMap((path) => known.get(path) ?? []).map((entry) => [entry.path, entry]));
  }

  async function byGfid(gfids: readonly string[]): Promise<ReadEntries> {
    const links = await byPath(gfids.map(gfidLink));
    const found = new Map<string, ReadEntry>();
    const directories: string[] = [];
    for (const gfid of new Set(gfids)) {
      const link = links.get(gfidLink(gfid));
      if (link === undefined) continue;
      const isOfDirectory = link.stats.isSymbolicLink() && gfidIn(link.attributes) === null;
      const path = isOfDirectory ? await pathOfDirectory(root, gfid) : null;
      if (path !== null) directories.push(path);
      if (!isOfDirectory) found.set(gfid, link);
    }
    for (const directory of (await byPath(directories)).values()) {
      const gfid = gfidIn(directory.attributes);
      if (gfid !== null && directory.stats.isDirectory() && gfids.includes(gfid)) found.set(gfid, directory);
    }
    return found;
  }

  return {
    root,
    byPath,
    byGfid,
    namesIn: (path, most) => withEntry(root, path, (entry) => firstNames(entry, most)),
  };
}

async function firstNames({ stats, pinned }: OpenEntry, most: number): Promise<string[] | null> {
  if (!stats.isDirectory()) return null;
  const names: string[] = [];
  for await (const { name } of await opendir(pinned, { encoding: 'latin1', bufferSize: 512 })) {
    if (names.length >= most) break;
    // The conversion costs more than the reading, and most names need none.
    names.push(/^[\w.-]+$/.test(name) ? name : pathText(Buffer.from(name, 'latin1')));
  }
  return names;
}
