// Tells whether the copies under a name are equal, or become so by a heal that loses nothing but saved copies.
import { posix } from 'node:path';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { withoutBlame } from '../../brick/blames.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import { isFragment, isLinkFile, realSizeOf } from '../../brick/entries/entry-parts.ts';
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import { hasGfid, withMounted } from '../../mount/fresh-mounts.ts';
import { attributesOfUsers, type Comparer } from './compare-copies.ts';
import { isPending, leave } from './file-work.ts';
import { type LevelWork, setOf, versionOf } from './level-work.ts';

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
  work: LevelWork,
): Promise<'level' | 'healing' | 'gone'> {
  const { path, gfid, source } = name;
  const others = setOf(work).filter((brick) => brick !== source);
  const state = await withMounted(source.client, { path }, work, async (kept) => {
    if (gfid === null && isLinkFile(kept)) return 'gone';
    if (gfid !== null && path !== '.' && !hasGfid(kept, gfid)) leave(`it is another file on ${source.spec}`);
    const equal: boolean[] = [];
    for (const brick of others) {
      const isEqual = await withMounted(brick.client, { path }, work, (copy) => {
        if (copy.stats.ino !== kept.stats.ino) leave(`it is another file on ${brick.spec}`);
        return work.isDispersed ? areEqualFragments(kept, copy, work) : areEqual(kept, copy, brick, comparer);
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
    return equal.every(Boolean) ? 'level' : 'healing';
  });
  if (state !== null) return state;
  for (const { client } of others)
    if (await withMounted(client, { path }, work, () => true)) leave(`${source.spec} lacks it`);
  return 'gone';
}

/** False while a heal is pending. */
async function areEqual(
  kept: BrickCopy,
  copy: BrickCopy,
  brick: GraphBrick,
  comparer: Comparer,
): Promise<boolean> {
  if (isPending(kept, `trusted.afr.${brick.client}`)) return false;
  await expectAlike(kept, copy, brick, comparer);
  return true;
}

async function expectAlike(
  kept: BrickCopy,
  copy: BrickCopy,
  brick: GraphBrick,
  { expectSame }: Comparer,
): Promise<void> {
  if (!brick.isArbiter || !kept.stats.isFile()) await expectSame(kept, copy, brick.spec);
  else if ((['mode', 'uid', 'gid'] as const).some((field) => kept.stats[field] !== copy.stats[field]))
    leave(`${brick.spec} shows another owner or mode`);
}

async function areEqualFragments(kept: BrickCopy, copy: BrickCopy, work: LevelWork): Promise<boolean> {
  return (await stateOf(kept, work)) === (await stateOf(copy, work));
}

/** The metadata can be from a brick whose fragment is rebuilt. */
async function isDecodable({ path }: KeptName, work: LevelWork): Promise<boolean> {
  const states: (string | null)[] = [];
  for (const { client } of setOf(work))
    states.push(await withMounted(client, { path }, work, (copy) => contentOf(copy, work)));
  return states.some(
    (state) => state !== null && states.filter((other) => other === state).length >= work.needed,
  );
}

async function contentOf(copy: BrickCopy, work: LevelWork): Promise<string> {
  const sizes = isFragment(copy) ? `${copy.stats.size} ${realSizeOf(copy)}` : '';
  return `${sizes} ${(await versionOf(copy, work)).slice(0, 16)}`;
}

async function stateOf(copy: BrickCopy, work: LevelWork): Promise<string> {
  const { mode, uid, gid } = copy.stats;
  return `${copy.stats.isFile() && `${copy.stats.size} ${realSizeOf(copy)}`} ${await versionOf(copy, work)} ${mode} ${uid} ${gid} ${attributesOfUsers(copy)}`;
}

async function expectCreatable(
  { path, gfid, source }: KeptName,
  kept: BrickCopy,
  lacking: GraphBrick,
  comparer: Comparer,
  work: LevelWork,
): Promise<void> {
  // The new name would lead to the inode that the brick already has, and a heal would then overwrite one of the two contents.
  await withMounted(
    lacking.client,
    { path: null, gfid: gfid ?? (await gfidOf(kept, work)) },
    work,
    async (copy) => {
      if (kept.stats.isDirectory())
        leave(`${lacking.spec} has this directory under another name; --discard one of them`);
      const mark = kept.attributes[`trusted.afr.${lacking.client}`] ?? '';
      // Too few fragments to give a file can lose, and so can a copy that is blamed.
      if (work.isDispersed || withoutBlame(mark, ['data']) !== mark) return;
      await expectAlike(kept, copy, lacking, comparer).catch((error: Error) =>
        leave(`${error.message} under another name of this file; --discard the name of the wrong copy`),
      );
    },
  );
  const isDeleted = await withMounted(
    lacking.client,
    { path: posix.dirname(path) },
    work,
    ({ attributes }) => {
      const mark = attributes[`trusted.afr.${source.client}`] ?? '';
      return withoutBlame(mark, ['names']) !== mark;
    },
  );
  if (isDeleted) leave('a lookup would delete it, because its directory has a pending heal');
}

/** A mount only shows it under a name that it does not list. */
async function gfidOf({ attributes, pinned }: BrickCopy, { runCommand }: LevelWork): Promise<string> {
  const noted = gfidIn(attributes);
  if (noted !== null) return noted;
  const args = ['--absolute-names', '--only-values', '-n', 'glusterfs.gfid.string', pinned];
  const { stdout } = await runCommand({ file: 'getfattr', args, timeoutMs: minuteMs, maxOutputBytes: 1024 });
  return /^[0-9a-f-]{36}/.exec(stdout)?.[0] ?? leave('its gfid cannot be read');
}
