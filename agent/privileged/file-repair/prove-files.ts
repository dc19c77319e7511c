// Proves the result of a repair as a new client sees it: each name is listed once, and has the content of the copy that was kept.
import { opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { counted } from '../../../shared/lib/counted.ts';
import { pathBytes } from '../../../shared/lib/path-text.ts';
import { shardDirectory } from '../../../shared/model/report/file-parts.ts';
import { isLinkFile } from '../entries/entry-parts.ts';
import { withEntry } from '../entries/open-entry.ts';
import { subvolumesIn } from '../gluster/parse-client-graph.ts';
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

/** The same for names that need not exist any more. Such a name must be listed once if a subvolume has a file under it. */
export async function findMislisted(paths: readonly string[], work: MountWork): Promise<string[]> {
  const names = [...new Set(paths.filter(isListed))];
  const listings = await countListings(names, work);
  const { problems } = await tryEach(
    names.map((path) => ({ path })),
    async (name) => {
      const times = listings.get(name.path) ?? 0;
      if (times > 1) leave(`a new mount lists it ${times} times`);
      for (const set of times === 0 ? subvolumesIn(work.graph) : [])
        if (await withMounted(set, name, work, (found) => !isLinkFile(found)))
          leave(`a new mount does not list it, although ${set} has it`);
      return null;
    },
  );
  return problems;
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
