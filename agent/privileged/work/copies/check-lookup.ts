// Tells whether the copies under a name are equal, or become so by a heal that loses nothing but saved copies.
import { posix } from 'node:path';
import { fragmentCounters, isFragment, isLinkFile, realSizeOf } from '../../brick/attributes.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { type Comparer, metadataOf } from './executor/compare-copies.ts';
import { blames, type Copy, gfidOf, hasGfid, versionOf, withMounted } from './executor/copy.ts';
import { leave } from './executor/results.ts';
import { setOf, type Work } from './executor/work.ts';

export interface KeptName {
  readonly path: string;
  /** Null below a directory that a brick lacks. */
  readonly gfid: string | null;
  readonly source: GraphBrick;
}

/** gone: a client has deleted or renamed it since, or it is a link file. Throws MortarError if no heal can make the copies equal. */
export async function checkLookup(
  name: KeptName,
  comparer: Comparer,
  work: Work,
): Promise<'healed' | 'healing' | 'gone'> {
  const { path, gfid, source } = name;
  const others = setOf(work).filter((brick) => brick !== source);
  const state = await withMounted(source.client, { path }, work, async (kept) => {
    if (gfid === null && isLinkFile(kept)) return 'gone';
    if (gfid !== null && path !== '.' && !hasGfid(kept, gfid)) leave(`it is another file on ${source.spec}`);
    const equal: boolean[] = [];
    for (const brick of others) {
      const isEqual = await withMounted(brick.client, { path }, work, (copy) => {
        if (copy.stats.ino !== kept.stats.ino) leave(`it is another file on ${brick.spec}`);
        return work.isDispersed ? stateOf(kept) === stateOf(copy) : areEqual(kept, copy, brick, comparer);
      });
      if (isEqual === null) await expectCreatable(name, kept, brick, comparer, work);
      equal.push(isEqual === true);
    }
    if (
      kept.stats.isFile() &&
      equal.filter(Boolean).length + 1 < work.needed &&
      !(await isDecodable(name, work))
    )
      leave('its fragments still differ');
    return equal.every(Boolean) ? 'healed' : 'healing';
  });
  if (state !== null) return state;
  for (const { client } of others)
    if (await withMounted(client, { path }, work, () => true)) leave(`${source.spec} lacks it`);
  return 'gone';
}

/** False while a heal is pending. */
async function areEqual(kept: Copy, copy: Copy, brick: GraphBrick, comparer: Comparer): Promise<boolean> {
  if (blames(kept, brick)) return false;
  await expectAlike(kept, copy, brick, comparer);
  return true;
}

async function expectAlike(
  kept: Copy,
  copy: Copy,
  brick: GraphBrick,
  { expectSame }: Comparer,
): Promise<void> {
  if (!brick.isArbiter || !kept.stats.isFile()) await expectSame(kept, copy, brick.spec);
  else if ((['mode', 'uid', 'gid'] as const).some((field) => kept.stats[field] !== copy.stats[field]))
    leave(`${brick.spec} shows another owner or mode`);
}

/** The metadata can be from a brick whose fragment is rebuilt. */
async function isDecodable({ path }: KeptName, work: Work): Promise<boolean> {
  const states: (string | null)[] = [];
  for (const { client } of setOf(work)) states.push(await withMounted(client, { path }, work, contentOf));
  return states.some(
    (state) => state !== null && states.filter((other) => other === state).length >= work.needed,
  );
}

function contentOf(copy: Copy): string {
  const sizes = isFragment(copy) ? `${copy.stats.size} ${realSizeOf(copy)}` : '';
  return `${sizes} ${fragmentCounters(versionOf(copy)).data}`;
}

function stateOf(copy: Copy): string {
  const sizes = copy.stats.isFile() ? `${copy.stats.size} ${realSizeOf(copy)}` : '';
  return `${sizes} ${versionOf(copy)} ${metadataOf(copy)}`;
}

async function expectCreatable(
  { path, gfid, source }: KeptName,
  kept: Copy,
  lacking: GraphBrick,
  comparer: Comparer,
  work: Work,
): Promise<void> {
  // The new name would lead to the inode that the brick already has, and a heal would then overwrite one of the two contents.
  await withMounted(lacking.client, { gfid: gfid ?? gfidOf(kept) }, work, async (copy) => {
    if (kept.stats.isDirectory())
      leave(`${lacking.spec} has this directory under another name; --discard one of them`);
    // Too few fragments to give a file can lose, and so can a copy that is blamed.
    if (work.isDispersed || blames(kept, lacking, 'data')) return;
    await expectAlike(kept, copy, lacking, comparer).catch((error: Error) =>
      leave(`${error.message} under another name of this file; --discard the name of the wrong copy`),
    );
  });
  const isDeleted = await withMounted(lacking.client, { path: posix.dirname(path) }, work, (parent) =>
    blames(parent, source, 'names'),
  );
  if (isDeleted) leave('a lookup would delete it, because its directory has a pending heal');
}
