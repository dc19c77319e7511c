// Selects the entries of a brick that are compared with the other bricks. Half of the marks are the oldest. The other half changes with each
// round, so that entries which never heal do not hide the rest.
import { posix } from 'node:path';
import { type EntryName, firstEntries } from '../../../shared/model/report/heal-entries.ts';
import { type BlameKeys, blamesIn } from './blames.ts';
import type { BrickReader, ReadEntry } from './brick-reader.ts';
import { gfidIn } from './entries/entry-attributes.ts';
import { pathsOfFile } from './entries/gfid-paths.ts';

export interface Sampling {
  readonly size: number;
  /** Counts the samples of the brick. */
  readonly round: number;
  readonly keys: BlameKeys;
  markedSince(gfid: string): number;
}

export const healIndex = '.glusterfs/indices/xattrop';
/** With cluster.granular-entry-heal, it has the changed names of each directory. */
const nameIndex = '.glusterfs/indices/entry-changes';
/** Listing this many names costs about as much as inspecting one entry. */
const listedPerSampled = 100;
/** Clients can nest directories 2,000 levels deep. */
const mostLevels = 16;

/** Up to `size` marks, and as many entries that they may be waiting for: directories above them, and names in them. */
export async function sampleEntries(reader: BrickReader, sampling: Sampling): Promise<EntryName[]> {
  const marks = await sampleMarks(reader, sampling);
  const copies = await reader.byGfid(marks);
  const marked: EntryName[] = [];
  for (const gfid of marks) marked.push({ gfid, path: await pathOf(reader.root, copies.get(gfid)) });
  const hasNamesToHeal = ({ attributes }: ReadEntry): boolean =>
    blamesIn(attributes, sampling.keys).names.length > 0;
  const above = [...(await reader.byPath(marked.flatMap(parentsOf))).values()].filter(hasNamesToHeal);
  const directories = new Set([...above, ...copies.values()].filter(hasNamesToHeal));
  const within = await reader.byPath(await sampleNames(reader, [...directories], sampling));
  const related = [...above, ...within.values()].flatMap(({ path, attributes }) => {
    const gfid = gfidIn(attributes);
    return gfid === null ? [] : [{ gfid, path }];
  });
  return firstEntries([...marked, ...related], 2 * sampling.size);
}

/** The outermost directories above an entry, and last its own. */
export function parentsOf({ path }: EntryName): string[] {
  if (path === null || path === '.') return [];
  const names = path.split('/', mostLevels);
  return [...names.map((_, depth) => names.slice(0, depth).join('/') || '.'), posix.dirname(path)];
}

async function sampleMarks(reader: BrickReader, { size, round, markedSince }: Sampling): Promise<string[]> {
  const names = (await reader.namesIn(healIndex, size * listedPerSampled)) ?? [];
  const marks = names.filter((name) => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(name));
  const byAge = [...Map.groupBy(marks, markedSince)].sort(([a], [b]) => a - b).flatMap(([, gfids]) => gfids);
  const half = Math.ceil(size / 2);
  return [...byAge.slice(0, half), ...partInTurn(byAge.slice(half), size - half, round)];
}

/** A rename, a hard link or a symbolic link marks only its directory. */
async function sampleNames(
  reader: BrickReader,
  directories: readonly ReadEntry[],
  { size, round }: Sampling,
): Promise<string[]> {
  const most = Math.ceil((size * listedPerSampled) / directories.length);
  const paths: string[] = [];
  for (const { path, attributes } of directories) {
    const names =
      (await reader.namesIn(`${nameIndex}/${gfidIn(attributes)}`, most)) ??
      (await reader.namesIn(path, most));
    for (const name of names ?? []) paths.push(path === '.' ? name : `${path}/${name}`);
  }
  return partInTurn(paths, size, round);
}

function partInTurn(items: readonly string[], size: number, round: number): string[] {
  const start = (round % Math.max(1, Math.ceil(items.length / size))) * size;
  return items.slice(start, start + size);
}

async function pathOf(root: string, entry: ReadEntry | undefined): Promise<string | null> {
  if (entry === undefined) return null;
  if (entry.stats.isDirectory()) return entry.path;
  // A file can have thousands of hard links, and one name is enough.
  const names = Object.entries(entry.attributes).filter(([name]) => name.startsWith('trusted.gfid2path.'));
  return (await pathsOfFile(root, Object.fromEntries(names.slice(0, 2))))[0] ?? null;
}
