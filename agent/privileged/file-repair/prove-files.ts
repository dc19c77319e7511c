// Proves the result of a repair as a new client sees it: each name is listed once, and has the content of the copy that was kept.
import { open, opendir, readlink, stat } from 'node:fs/promises';
import { posix } from 'node:path';
import { counted } from '../../../shared/lib/counted.ts';
import { pathBytes } from '../../../shared/lib/path-text.ts';
import { shardDirectory } from '../../../shared/model/report/file-parts.ts';
import { isFragment, realSizeOf, shardedSizeOf, typeOf } from '../entries/entry-parts.ts';
import { type OpenEntry, placeOf, withEntry } from '../entries/open-entry.ts';
import { contentVersion } from '../entries/save-copy.ts';
import { isLinkPath } from '../walk/walk-tree.ts';
import { type BrickCopy, leave, tryEach } from './file-work.ts';
import { hasGfid, type MountWork, withMounted } from './fresh-mounts.ts';

export interface Proof {
  readonly path: string | null;
  /** Null if `judge` alone identifies it. */
  readonly gfid: string | null;
  /** Throws if `seen` is not what it should be. */
  judge(seen: BrickCopy): Promise<void>;
}

const chunkBytes = 1024 * 1024;
/** A larger file is compared in this many places, including both ends. */
const mostChunks = 32;

/** Returns a sentence for each file that is not as it should be. */
export async function proveFiles(proofs: readonly Proof[], work: MountWork): Promise<string[]> {
  const { top, distribute } = work.graph;
  const listings = await countListings(
    proofs.flatMap(({ path }) => (isListed(path) ? [path] : [])),
    work,
  );
  const labelled = proofs.map((proof) => ({ proof, path: proof.path ?? `<gfid:${proof.gfid}>` }));
  const { problems } = await tryEach(labelled, async ({ proof }) => {
    const { path, gfid, judge } = proof;
    const times = isListed(path) ? (listings.get(path) ?? 0) : 1;
    if (times !== 1) leave(`a new mount lists it ${counted(times, 'time')}`);
    const isThere = await withMounted(isShard(path) ? distribute : top, proof, work, async (seen) => {
      if (gfid !== null && !hasGfid(seen, gfid)) leave('a new mount shows another file');
      await judge(seen);
      return true;
    });
    return isThere ?? leave('a new mount cannot find it');
  });
  return problems;
}

/** The same for names that need not exist any more. */
export async function findDoubles(paths: readonly string[], work: MountWork): Promise<string[]> {
  return [...(await countListings(paths.filter(isListed), work))].flatMap(([path, times]) =>
    times > 1 ? [`${path}: a new mount lists it ${times} times`] : [],
  );
}

/** How often a new mount lists each of `paths`. Each directory is read once. */
async function countListings(
  paths: readonly string[],
  { graph, rootOf }: MountWork,
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for (const [directory, inside] of Map.groupBy(paths, posix.dirname)) {
    const wanted = new Map(
      inside.map((path) => [Buffer.from(pathBytes(posix.basename(path))).toString('latin1'), path]),
    );
    await withEntry(await rootOf(graph.top), directory, async ({ stats, pinned }) => {
      if (!stats.isDirectory()) return;
      for await (const { name } of await opendir(pinned, { encoding: 'latin1', bufferSize: 512 })) {
        const path = wanted.get(name);
        if (path !== undefined) counts.set(path, (counts.get(path) ?? 0) + 1);
      }
    });
  }
  return counts;
}

/** Throws unless `seen` has the type, owner, mode, size and content of `kept`, which is on a brick. `who` shows `seen`. */
export async function expectSame(kept: BrickCopy, seen: BrickCopy, who: string): Promise<void> {
  const [a, b] = [kept.stats, seen.stats];
  if (a.mode !== b.mode || a.uid !== b.uid || a.gid !== b.gid)
    leave(`${who} shows another type, owner or mode`);
  if (a.isSymbolicLink() && (await readlink(placeOf(kept), 'hex')) !== (await readlink(placeOf(seen), 'hex')))
    leave(`${who} shows another target`);
  if (typeOf(a) !== 'file') return;
  // A fragment cannot be compared, and other bricks have the other shards.
  if (isFragment(kept) || shardedSizeOf(kept) !== null) await expectReadable(seen);
  const difference = await findDifference(kept, seen);
  // A client may be writing to both.
  if (difference !== null && contentVersion(await stat(kept.pinned, { bigint: true })) === contentVersion(a))
    leave(`${who} shows ${difference}`);
}

async function findDifference(kept: BrickCopy, seen: BrickCopy): Promise<string | null> {
  if (realSizeOf(kept) !== realSizeOf(seen)) return `${realSizeOf(seen)} B instead of ${realSizeOf(kept)} B`;
  for (const [at, length] of isFragment(kept) ? [] : chunksOf(Number(kept.stats.size)))
    if (!(await readAt(kept, at, length)).equals(await readAt(seen, at, length))) return 'other content';
  return null;
}

export async function expectReadable(file: OpenEntry): Promise<void> {
  if (!file.stats.isFile()) return;
  for (const [at, length] of chunksOf(Number(file.stats.size)))
    if ((await readAt(file, at, length)).length < length) leave('it ends before its size');
}

function chunksOf(sizeBytes: number): [at: number, length: number][] {
  const count = Math.min(mostChunks, Math.ceil(sizeBytes / chunkBytes));
  const length = Math.min(chunkBytes, sizeBytes);
  return Array.from({ length: count }, (_, at) => [
    Math.floor(((sizeBytes - length) * at) / Math.max(1, count - 1)),
    length,
  ]);
}

async function readAt({ pinned }: OpenEntry, position: number, length: number): Promise<Buffer> {
  const file = await open(pinned);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, position);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}

function isShard(path: string | null): boolean {
  return path?.split('/', 1)[0] === shardDirectory;
}

function isListed(path: string | null): path is string {
  return path !== null && path !== '.' && !isShard(path) && !isLinkPath(path);
}
