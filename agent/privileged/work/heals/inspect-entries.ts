// The task that reads what one brick has of some entries: the copy with their gfid, the one at their path, and whom these and their
// directory blame. It adds the entries that the marks may be waiting for. Paths are texts of `pathText`.
import { posix } from 'node:path';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { longestEntryPath } from '../../../../shared/model/entry-names.ts';
import {
  type Copy,
  type EntryName,
  entryKey,
  firstEntries,
  type HealEntry,
  mostNames,
} from '../../../../shared/model/report/heal-entries.ts';
import {
  type Aspect,
  blameAttribute,
  blamedAspects,
  blockSizeOf,
  clientAttributes,
  isLinkFile,
  realSizeOf,
  shardedSizeOf,
} from '../../brick/attributes.ts';
import { type Described, describeEntries } from '../../brick/describe-entries.ts';
import { isDirectory, lettersOfText, textOf, typeOf } from '../../brick/entry.ts';
import { gfidLink } from '../../brick/handles.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import { openTree, type Tree } from '../../brick/tree.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { listedPerSampled, partInTurn, type Sampling } from './sample-marks.ts';

export interface Inspection extends Sampling {
  readonly brick: string;
  /** Of the volume. A blame is named after the client of a brick, whose number differs from its position once bricks were removed. */
  readonly bricks: readonly Pick<GraphBrick, 'client' | 'spec'>[];
  /** The sample of the heal index. */
  readonly marks: readonly string[];
  /** The entries in the samples of other bricks. */
  readonly asked: readonly EntryName[];
}

export type InspectedEntry = Omit<HealEntry, 'markedSince' | 'sameSince'> & { readonly isMarked: boolean };

/** Reads each entry only once, so that all answers about it agree. */
interface Reading extends Inspection {
  readonly tree: Tree;
  at(path: string): Described | null;
  withGfid(gfid: string): Described | null;
}

/** Clients can nest directories without end. */
const mostLevels = 16;

export function inspectEntries(inspection: Inspection): InspectedEntry[] {
  const { brick, asked } = inspection;
  const known = new Map<string, Described | null>();
  const read = (key: string, place: string | { gfid: string }): Described | null => {
    if (!known.has(key))
      known.set(key, describeEntries({ brick, places: [place], attributes: '' })[0] ?? null);
    return known.get(key) ?? null;
  };
  const reading: Reading = {
    ...inspection,
    tree: openTree(brick),
    at: (path) => read(path, path),
    withGfid: (gfid) => read(`/${gfid}`, { gfid }),
  };
  const sample = sampleEntries(reading);
  const sampled = new Set(sample.map(entryKey));
  return [...sample, ...asked.filter((name) => !sampled.has(entryKey(name)))].map((name) => ({
    ...inspect(name, reading),
    isSampled: sampled.has(entryKey(name)),
  }));
}

/** The marks, and as many entries that they may be waiting for: directories above them, and names in them. */
function sampleEntries(reading: Reading): EntryName[] {
  const { marks, size, at, withGfid } = reading;
  const marked = marks.map((gfid) => ({ gfid, path: pathOfMark(withGfid(gfid), reading) }));
  const withNamesToHeal = (entries: (Described | null)[]): Described[] =>
    entries.flatMap((entry) => (entry && blamed(entry, 'names', reading).length > 0 ? entry : []));
  const above = withNamesToHeal(marked.flatMap(({ path }) => parentsOf(path)).map(at));
  const directories = [...above, ...withNamesToHeal(marks.map(withGfid))];
  const within = sampleNames([...new Map(directories.map((each) => [each.path, each])).values()], reading);
  const related = [...above, ...within.map(at)].flatMap((entry) =>
    entry?.gfid ? { gfid: entry.gfid, path: entry.path } : [],
  );
  return firstEntries([...marked, ...related], 2 * size);
}

/** A rename, a hard link or a symbolic link marks only its directory. With cluster.granular-entry-heal, an index has the changed names. */
function sampleNames(directories: readonly Described[], reading: Reading): string[] {
  const { tree, size, round, at } = reading;
  const most = Math.ceil((size * listedPerSampled) / directories.length);
  const paths = directories.flatMap(({ path, gfid }) => {
    const index = `${bookkeepingPaths.nameIndex}/${gfid}`;
    const names = Iterator.from(tree.names(at(index) ? index : lettersOfText(path))).take(most);
    return names.map((name) => posix.join(path, textOf(name))).toArray();
  });
  return partInTurn(paths, size, round);
}

function inspect({ gfid, path }: EntryName, reading: Reading): Omit<InspectedEntry, 'isSampled'> {
  const { tree, at, withGfid } = reading;
  const found = path === null ? null : at(path);
  const parents = parentsOf(path).map((parent) => copyOf(at(parent), reading));
  const parent = parents.at(-1);
  const atPath = copyOf(found, reading);
  const copy = atPath?.gfid === gfid ? atPath : copyOf(withGfid(gfid), reading, gfid);
  const hasOtherNames = ((copy ?? atPath)?.nameCount ?? 0) > 1;
  const named = path === null || hasOtherNames ? (withGfid(gfid) ?? found) : null;
  return {
    gfid,
    path,
    copy,
    atPath,
    parent: parent ? { gfid: parent.gfid, blames: parent.blames.names } : null,
    isBelowHeal: parents.some((above) => above !== null && above.blames.names.length > 0),
    isMarked: tree.at(`${bookkeepingPaths.healIndex}/${gfid}`, {}, () => true) ?? false,
    ...(named && { names: pathsOfFile(named, mostNames, tree) }),
    ...(found && !atPath && { foreign: { type: typeOf(found), sizeBytes: found.status.size } }),
  };
}

function copyOf(entry: Described | null, reading: Reading, gfid = entry?.gfid): Copy | null {
  if (entry === null || !gfid) return null;
  const { path, status, attributes } = entry;
  const sharded = shardedSizeOf(entry);
  const blockBytes = blockSizeOf(entry);
  const realBytes = realSizeOf(entry);
  return {
    gfid,
    type: typeOf(entry),
    sizeBytes: status.size,
    modifiedAt: Math.floor(status.mtimeMs),
    uid: status.uid,
    gid: status.gid,
    mode: status.mode & 0o7777,
    attributesHash: sha256Hex(Object.entries(clientAttributes(attributes)).sort().join()).slice(0, 16),
    isNameless: path === gfidLink(gfid) && status.links === 1,
    blames: {
      data: blamed(entry, 'data', reading),
      metadata: blamed(entry, 'metadata', reading),
      names: blamed(entry, 'names', reading),
    },
    // One link is its handle.
    nameCount: isDirectory(entry) ? 1 : status.links - 1,
    ...(isLinkFile(entry) && { isLinkFile: true }),
    ...(sharded && { sharded }),
    ...(blockBytes !== null && { blockBytes }),
    ...(realBytes !== status.size && { realBytes }),
  };
}

/** The bricks, as HOST:PATH, that have missed a change of `aspect`. */
function blamed({ attributes }: Described, aspect: Aspect, { bricks }: Inspection): string[] {
  return bricks
    .filter(({ client }) => blamedAspects(attributes[blameAttribute(client)]).includes(aspect))
    .map(({ spec }) => spec);
}

/** An entry whose path fits in no report is known by its gfid alone. */
function pathOfMark(entry: Described | null, { tree }: Reading): string | null {
  if (entry === null) return null;
  if (isDirectory(entry)) return fitsInReport(entry.path) ? entry.path : null;
  return pathsOfFile(entry, 2, tree)[0] ?? null;
}

/** A file can have thousands of hard links. */
function pathsOfFile({ attributes }: Described, most: number, tree: Tree): string[] {
  return tree.pathsOfFile(attributes, most).map(textOf).filter(fitsInReport).sort();
}

function fitsInReport(path: string): boolean {
  return path.length <= longestEntryPath;
}

/** The outermost directories above an entry, and last its own. */
function parentsOf(path: string | null): string[] {
  if (path === null || path === '.') return [];
  const names = path.split('/', mostLevels);
  return [...names.map((_, depth) => names.slice(0, depth).join('/') || '.'), posix.dirname(path)];
}
