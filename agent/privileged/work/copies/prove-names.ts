// Proves through new mounts that the names of a subvolume, whose copies are equal again, are as chosen for clients.
import { unlink } from 'node:fs/promises';
import { posix } from 'node:path';
import { wait } from '../../../../shared/runtime/clock.ts';
import { isLinkFile } from '../../brick/attributes.ts';
import { placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import type { KeptName } from './check-lookup.ts';
import type { Comparer } from './executor/compare-copies.ts';
import { type Copy, hasGfid, versionOf, withMounted } from './executor/copy.ts';
import { pauseMs } from './executor/heal-copies.ts';
import { proveFiles } from './executor/prove-files.ts';
import { type Left, leftOf, type Result, tryEach } from './executor/results.ts';
import { setOf, type Work, withFragments } from './executor/work.ts';

const mostProofs = 5;

/** The first lookup can create a link file on a brick. Until its heal, clients list it as a second file, so a failed proof is repeated. */
export async function proveNames(
  names: readonly KeptName[],
  comparer: Comparer,
  work: Work,
): Promise<Left[]> {
  let unproved = names;
  for (let pass = 1; ; pass += 1) {
    const left = leftOf(await proveOnce(unproved, comparer, work));
    await work.requestHeal();
    if (left.length === 0 || pass === mostProofs) return left;
    unproved = unproved.filter(({ path }) => left.some(({ file }) => file.path === path));
    await wait(work.clock, pass * pauseMs);
  }
}

async function proveOnce(names: readonly KeptName[], comparer: Comparer, work: Work): Promise<Result[]> {
  const listable = new Set<string>();
  for (const directory of new Set(names.map(({ path }) => posix.dirname(path))))
    if (await canList(directory, work)) listable.add(directory);
  const wrong = await work.withNewMounts(async (fresh) => {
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
      async judge(seen: Copy) {
        await withMounted(source.client, { path }, work, async (kept) => {
          // The directories of other subvolumes, and the file of a link file, have a repair of their own.
          if (!kept.stats.isDirectory() && !isLinkFile(kept))
            await comparer.expectSame(kept, seen, 'a new mount');
        });
      },
    }));
    return proveFiles(proofs, fresh);
  });
  return work.isDispersed ? [...wrong, ...(await proveParity(names, comparer, work))] : wrong;
}

/** A link file has no content. One that leads to a replaced file makes lookups fail, and no scrub lists it. */
async function dropStaleLinks(path: string, gfid: string, work: Work): Promise<void> {
  for (const { client } of work.graph.bricks)
    await withMounted(client, { path }, work, async (link) => {
      if (isLinkFile(link) && link.stats.size === 0n && !hasGfid(link, gfid)) await unlink(placeOf(link));
    });
}

/** If the first and the last fragments give the same file, all fit together. */
function proveParity(names: readonly KeptName[], { expectSame }: Comparer, work: Work): Promise<Result[]> {
  const { subvolume } = work.own;
  return withFragments(setOf(work).slice(0, work.needed), work, (first) =>
    withFragments(setOf(work).slice(-work.needed), work, (last) =>
      tryEach(names, ({ path }) =>
        withMounted(subvolume, { path }, first, (a) =>
          a.stats.isFile()
            ? withMounted(subvolume, { path }, last, (b) => expectSame(a, b, 'another choice of fragments'))
            : null,
        ),
      ),
    ),
  );
}

/** To list a dispersed directory whose versions differ fails, or starts its heal. */
async function canList(path: string, work: Work): Promise<boolean> {
  if (!work.isDispersed) return true;
  for (const bricks of Map.groupBy(work.graph.bricks, ({ subvolume }) => subvolume).values()) {
    const versions = new Set<string | null>();
    for (const { client } of bricks) versions.add(await withMounted(client, { path }, work, versionOf));
    if (versions.size > 1) return false;
  }
  return true;
}
