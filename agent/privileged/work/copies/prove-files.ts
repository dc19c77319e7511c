// Proves the result of a repair as a new client sees it: each name is listed once, and has the content of the copy that was kept.
import { opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import { pathBytes } from '../../../../shared/lib/path-text.ts';
import { shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { hasGfid, type MountWork, withMounted } from '../../mount/fresh-mounts.ts';
import { isLinkPath } from '../scan/judge-entry.ts';
import { leave, tryEach } from './file-work.ts';

export interface Proof {
  readonly path: string | null;
  /** Null if `judge` alone identifies it. */
  readonly gfid: string | null;
  /** Set if its directory must not be read. */
  readonly isUnlisted?: boolean;
  /** Throws if `seen` is not what it should be. */
  judge(seen: BrickCopy): Promise<void>;
}

/** Returns a sentence for each file that is not as it should be. */
export async function proveFiles(proofs: readonly Proof[], work: MountWork): Promise<string[]> {
  const { top, distribute } = work.graph;
  const listings = await countListings(
    proofs.flatMap(({ path, isUnlisted }) => (isListed(path) && !isUnlisted ? [path] : [])),
    work,
  );
  const labelled = proofs.map((proof) => ({ proof, path: proof.path ?? `<gfid:${proof.gfid}>` }));
  const { problems } = await tryEach(labelled, async ({ proof }) => {
    const { path, gfid, isUnlisted, judge } = proof;
    const times = isListed(path) && !isUnlisted ? (listings.get(path) ?? 0) : 1;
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

/** The same without a lookup, which would give a gfid to a foreign file. Each name must be listed once, unless `mayBeGone` accepts none. */
export async function findMislisted(
  paths: readonly string[],
  mayBeGone: (path: string) => boolean | Promise<boolean>,
  work: MountWork,
): Promise<string[]> {
  const names = [...new Set(paths.filter(isListed))];
  const listings = await countListings(names, work);
  const { problems } = await tryEach(
    names.map((path) => ({ path })),
    async ({ path }) => {
      const times = listings.get(path) ?? 0;
      if (times === 1 || (times === 0 && (await mayBeGone(path)))) return null;
      return leave(`a new mount lists it ${counted(times, 'time')}`);
    },
  );
  return problems;
}

export async function isOnNoSubvolume(path: string, work: MountWork): Promise<boolean> {
  for (const set of subvolumesIn(work.graph))
    if (await withMounted(set, { path }, work, (found) => !isLinkFile(found))) return false;
  return true;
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

function isShard(path: string | null): boolean {
  return path?.split('/', 1)[0] === shardDirectory;
}

function isListed(path: string | null): path is string {
  return path !== null && path !== '.' && !isShard(path) && !isLinkPath(path);
}
