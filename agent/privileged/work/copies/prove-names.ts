// Proves through new mounts that the names of a subvolume, whose copies are equal again, are as chosen for clients.
import { unlink } from 'node:fs/promises';
import { posix } from 'node:path';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { isLinkFile } from '../../brick/entries/entry-parts.ts';
import { placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { hasGfid, withMounted, withMounts } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import type { KeptName } from './check-lookup.ts';
import type { Comparer } from './compare-copies.ts';
import { tryEach } from './file-work.ts';
import { type LevelWork, setOf, versionOf, withFragments } from './level-work.ts';
import { proveFiles } from './prove-files.ts';

/** Returns a sentence for each name that is not as chosen. */
export async function proveNames(
  names: readonly KeptName[],
  comparer: Comparer,
  work: LevelWork,
): Promise<string[]> {
  const listable = new Set<string>();
  for (const directory of new Set(names.map(({ path }) => posix.dirname(path))))
    if (await canList(directory, work)) listable.add(directory);
  const wrong = await withMounts(work.unmounted, async (fresh) => {
    // This creates a missing link file, without which clients do not find the file.
    const root = await fresh.rootOf(work.graph.distribute);
    const find = (path: string) => withEntry(root, path, async () => true);
    await tryEach(names, async ({ path, gfid }) => {
      if ((await find(path).catch(() => false)) || gfid === null) return null;
      await dropStaleLinks(path, gfid, work);
      return find(path);
    });
    const proofs = names.map(({ path, gfid, source }) => ({
      path,
      gfid,
      isUnlisted: !listable.has(posix.dirname(path)),
      async judge(seen: BrickCopy) {
        await withMounted(source.client, { path }, work, async (kept) => {
          // The directories of other subvolumes, and the file of a link file, have a repair of their own.
          if (!kept.stats.isDirectory() && !isLinkFile(kept))
            await comparer.expectSame(kept, seen, 'a new mount');
        });
      },
    }));
    return proveFiles(proofs, fresh);
  });
  return work.isDispersed ? [...wrong, ...(await findWrongParity(names, comparer, work))] : wrong;
}

/** A link file has no content. One that leads to a replaced file makes lookups fail, and no scrub lists it. */
async function dropStaleLinks(path: string, gfid: string, work: LevelWork): Promise<void> {
  for (const { client } of work.graph.bricks)
    await withMounted(client, { path }, work, async (link) => {
      if (isLinkFile(link) && link.stats.size === 0n && !hasGfid(link, gfid)) await unlink(placeOf(link));
    });
}

/** If the first and the last fragments give the same file, all fit together. */
async function findWrongParity(
  names: readonly KeptName[],
  { expectSame }: Comparer,
  work: LevelWork,
): Promise<string[]> {
  const { subvolume } = partsAt(work.graph, work.step.position);
  const indexes = [...setOf(work).keys()];
  const { problems } = await withFragments(indexes.slice(0, work.needed), work, (first) =>
    withFragments(indexes.slice(-work.needed), work, (last) =>
      tryEach(names, ({ path }) =>
        withMounted(subvolume, { path }, first, (a) =>
          a.stats.isFile()
            ? withMounted(subvolume, { path }, last, (b) => expectSame(a, b, 'another choice of fragments'))
            : null,
        ),
      ),
    ),
  );
  return problems;
}

/** To list a dispersed directory whose versions differ fails, or starts its heal. */
async function canList(path: string, work: LevelWork): Promise<boolean> {
  if (!work.isDispersed) return true;
  for (const bricks of Map.groupBy(work.graph.bricks, ({ subvolume }) => subvolume).values()) {
    const versions = new Set<string | null>();
    for (const { client } of bricks)
      versions.add(await withMounted(client, { path }, work, (copy) => versionOf(copy, work)));
    if (versions.size > 1) return false;
  }
  return true;
}
