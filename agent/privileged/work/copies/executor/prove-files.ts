// Proves the result of a repair as a new client sees it: each name is listed once, and has the content of the copy that was kept.

import { posix } from 'node:path';
import { counted } from '../../../../../shared/lib/counted.ts';
import { pathBytes, pathText } from '../../../../../shared/lib/path-text.ts';
import { shardDirectory } from '../../../../../shared/model/report/file-parts.ts';
import { isLinkFile } from '../../../brick/attributes.ts';
import { isLinkPath } from '../../../brick/handles.ts';
import { type GraphBrick, subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import type { MountWork } from '../../../mount/fresh-mounts.ts';
import type { Comparer } from './compare-copies.ts';
import { atPath, type Copy, forEachName, hasGfid, withMounted, withOwn } from './copy.ts';
import { leave, type Result, tryEach } from './results.ts';
import type { Work } from './work.ts';

export interface Proof {
  readonly path: string | null;
  /** Null if `judge` alone identifies it. */
  readonly gfid: string | null;
  /** Set if its directory must not be read. */
  readonly isUnlisted?: boolean;
  /** Throws if `seen` is not what it should be. */
  judge(seen: Copy): Promise<unknown>;
}

/** `mounts` must be new. The files that are not as they should be are left. */
export async function proveFiles(proofs: readonly Proof[], mounts: MountWork): Promise<Result[]> {
  const { top, distribute } = mounts.graph;
  const listings = await countListings(
    proofs.flatMap(({ path, isUnlisted }) => (isListed(path) && !isUnlisted ? [path] : [])),
    mounts,
  );
  const labelled = proofs.map((proof) => ({ proof, path: proof.path ?? `<gfid:${proof.gfid}>` }));
  return tryEach(labelled, async ({ proof }) => {
    const { path, gfid, isUnlisted, judge } = proof;
    const times = isListed(path) && !isUnlisted ? (listings.get(path) ?? 0) : 1;
    if (times !== 1) leave(`a new mount lists it ${counted(times, 'time')}`);
    const isThere = await withMounted(isShard(path) ? distribute : top, proof, mounts, async (seen) => {
      if (gfid !== null && !hasGfid(seen, gfid)) leave('a new mount shows another file');
      await judge(seen);
      return true;
    });
    return isThere ?? leave('a new mount cannot find it');
  });
}

/** A new mount and each of `bricks` must show what the brick of the step has at `paths`. */
export function proveCopies(
  paths: readonly string[],
  bricks: readonly GraphBrick[],
  { expectSame }: Comparer,
  work: Work,
): Promise<Result[]> {
  async function judge(path: string, seen: Copy, mounts: MountWork): Promise<void> {
    const isHere = await withOwn(atPath(path), work, async (own) => {
      await expectSame(own, seen, 'a new mount');
      for (const { client, spec, isArbiter } of bricks) {
        const isThere = await withMounted(client, { path }, mounts, async (copy) => {
          if (!isArbiter) await expectSame(own, copy, spec);
          return true;
        });
        if (!isThere) leave(`${spec} lacks it`);
      }
      return true;
    });
    if (!isHere) leave('it has just been deleted');
  }
  return work.withNewMounts((mounts) =>
    proveFiles(
      paths.map((path) => ({ path, gfid: null, judge: (seen) => judge(path, seen, mounts) })),
      mounts,
    ),
  );
}

/** A proof without a lookup, which would give a gfid to a foreign file. Each name must be listed once, unless `mayBeGone` accepts none. */
export async function proveListed(
  paths: readonly string[],
  mayBeGone: (path: string) => boolean | Promise<boolean>,
  mounts: MountWork,
): Promise<Result[]> {
  const names = [...new Set(paths.filter(isListed))];
  const listings = await countListings(names, mounts);
  return tryEach(
    names.map((path) => ({ path })),
    async ({ path }) => {
      const times = listings.get(path) ?? 0;
      const isRight = times === 1 || (times === 0 && (await mayBeGone(path)));
      return isRight || leave(`a new mount lists it ${counted(times, 'time')}`);
    },
  );
}

export async function isOnNoSubvolume(path: string, mounts: MountWork): Promise<boolean> {
  for (const set of subvolumesIn(mounts.graph))
    if (await withMounted(set, { path }, mounts, (found) => !isLinkFile(found))) return false;
  return true;
}

/** How often a new mount lists each of `paths`. Each directory is read once. */
async function countListings(
  paths: readonly string[],
  { graph, rootOf }: MountWork,
): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>();
  for (const [directory, inside] of Map.groupBy(paths, posix.dirname)) {
    const wanted = new Map(inside.map((path) => [pathText(pathBytes(posix.basename(path))), path]));
    await forEachName(await rootOf(graph.top), directory, (name) => {
      const path = wanted.get(name);
      if (path !== undefined) counts.set(path, (counts.get(path) ?? 0) + 1);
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
