// Makes GlusterFS heal the losing copies of files, once these are saved. All losers of a file are blamed at once: between two marks, a heal
// would take the largest of the remaining copies.
import { truncate, utimes } from 'node:fs/promises';
import type { Overwrite, ShownCopy } from '../../../../../shared/model/plan/level-copies.ts';
import {
  attribute,
  blameAttribute,
  isLinkFile,
  numberAttribute,
  userAttributes,
  withoutBlame,
} from '../../../brick/attributes.ts';
import { saveCopy } from '../../../brick/entries/save-copy.ts';
import { removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import { runInUnit } from '../../../host/run-in-unit.ts';
import { blameBricks } from '../../crash/blame-bricks.ts';
import { metadataOf } from './compare-copies.ts';
import { blames, type Copy, forNote, hasGfid, versionOf, withMounted } from './copy.ts';
import { isUnwritten } from './must-remain.ts';
import { leave, type Result, tryEach } from './results.ts';
import { setOf, type Work, withFragments } from './work.ts';

/** The copies of all other bricks of the set are healed from those of the `keepers`. */
export interface Overwriting extends Omit<Overwrite, 'keepers' | 'source'> {
  readonly gfid: string;
  /** With their copies as the operator has seen them. */
  readonly keepers: ReadonlyMap<GraphBrick, ShownCopy>;
  /** Its owner, mode and attributes remain. */
  readonly source: GraphBrick;
}

/** This process may neither give files away nor set their setgid bits. A link has no mode. */
const ownerScript = 'chown "$2" "$1" && { [ "$3" = link ] || chmod "$3" "$1"; }';

/** Whether the source already blames all losers, as after an interrupted attempt. */
export async function isOverwritten(fate: Overwriting, work: Work): Promise<boolean> {
  if (work.isDispersed) return false;
  const aspect = fate.isOfContent ? 'data' : 'metadata';
  const blamesAll = (source: Copy) => losersOf(fate, work).every((loser) => blames(source, loser, aspect));
  return (await withFile(fate.source, fate.gfid, work, blamesAll)) === true;
}

/**
 * Saves what a dispersed file would be if the operator's choice of fragments were wrong. A fragment alone cannot be restored, so that of
 * the step in turn takes the place of each keeper, and the file that they decode to is saved whole.
 */
export async function saveReadings(path: string, fate: Overwriting, work: Work): Promise<void> {
  if (!fate.isUnproved || fate.cut !== undefined) return;
  const keepers = [...fate.keepers.keys()];
  for (const at of keepers.keys()) {
    const saved = await withFragments(keepers.with(at, work.own), work, (mounts) =>
      withMounted(work.own.subvolume, { path }, mounts, (file) =>
        hasGfid(file, fate.gfid) ? saveCopy(forNote(file), work.volume, work) : null,
      ),
    );
    if (saved === null) leave('it has another name');
  }
}

/** `expectReleased` runs right before each file is changed, and throws to leave it. */
export async function overwriteCopies<File extends { readonly path: string; readonly fate: Overwriting }>(
  files: readonly File[],
  work: Work,
  expectReleased: (file: File) => Promise<void>,
): Promise<Result<File>[]> {
  const prepared = await tryEach(files, async (file) => {
    await expectReleased(file);
    await (work.isDispersed ? outdateFragments : dropBlames)(file.fate, work);
  });
  if (work.isDispersed) return prepared;
  const results: Result<File>[] = prepared.filter(({ kind }) => kind === 'left');
  const ready = prepared.flatMap(({ kind, file }) => (kind === 'left' ? [] : file));
  const losersText = ({ fate }: File) =>
    losersOf(fate, work)
      .map(({ client }) => client)
      .join();
  for (const alike of Map.groupBy(ready, losersText).values()) {
    const blamed = alike.slice(0, 1).flatMap(({ fate }) => losersOf(fate, work));
    const marks = {
      content: alike.flatMap(({ fate }) => (fate.isOfContent ? fate.gfid : [])),
      metadata: alike.map(({ fate }) => fate.gfid),
      names: [],
    };
    const { graph, runCommand, clock } = work;
    const failed = await blameBricks(blamed, marks, { graph, runCommand, clock });
    const expectMarked = async ({ fate }: File) =>
      !failed.has(fate.gfid) || leave(`${failed.get(fate.gfid)}`);
    results.push(...(await tryEach(alike, expectMarked)));
  }
  return results;
}

/** Null if `brick` lacks the file. */
export function withFile<T>(
  { client }: GraphBrick,
  gfid: string,
  work: Work,
  use: (copy: Copy) => T | Promise<T>,
): Promise<T | null> {
  return withMounted(client, { gfid }, work, (copy) => (isLinkFile(copy) ? null : use(copy)));
}

function losersOf({ keepers }: Overwriting, work: Work): GraphBrick[] {
  return setOf(work).filter((brick) => !keepers.has(brick));
}

/** A crash can leave marks that no index lists. Those of a loser would make a split-brain. */
async function dropBlames(fate: Overwriting, work: Work): Promise<void> {
  for (const loser of losersOf(fate, work))
    await withFile(loser, fate.gfid, work, ({ attributes, descriptor }) => {
      for (const { client } of fate.keepers.keys()) {
        const mark = attributes[blameAttribute(client)] ?? '';
        const rest = withoutBlame(mark, fate.isOfContent ? ['data', 'metadata'] : ['metadata']);
        if (rest !== mark) setAttribute(descriptor, blameAttribute(client), rest);
      }
    });
}

/**
 * A dispersed set heals from enough fragments with one version and size, and takes the metadata that enough have. A loser gets version 0,
 * because a mark would raise that of the keepers, possibly to the one that the loser has.
 */
async function outdateFragments(fate: Overwriting, work: Work): Promise<void> {
  const { gfid, keepers, cut } = fate;
  async function forEach(bricks: Iterable<GraphBrick>, act: (copy: Copy) => unknown): Promise<void> {
    for (const brick of bricks) await withFile(brick, gfid, work, act);
  }
  const isThere = await withFile(fate.source, gfid, work, async (source) => {
    const all = [...keepers.keys(), ...losersOf(fate, work)];
    let equal = 0;
    await forEach(all, (copy) => (equal += Number(metadataOf(copy) === metadataOf(source))));
    if (equal < work.needed) await forEach(all, (copy) => copyMetadata(source, copy, work));
    return true;
  });
  if (!isThere) leave('it has just been deleted');
  if (!fate.isOfContent) return;
  const versions: string[] = [];
  await forEach(keepers.keys(), (copy) => versions.push(versionOf(copy)));
  await forEach(losersOf(fate, work), ({ descriptor }) =>
    setAttribute(descriptor, attribute.fragmentVersion, '0'.repeat(32)),
  );
  const newest = versions.sort().at(-1);
  if (cut === undefined || newest === undefined) return;
  for (const [keeper, seen] of keepers)
    await withFile(keeper, gfid, work, async (copy) => {
      const { pinned, descriptor, stats } = copy;
      if (!isUnwritten(copy, seen)) leave('a client has just written it');
      await truncate(pinned, cut.fragmentBytes);
      await utimes(pinned, stats.atime, stats.mtime);
      setAttribute(descriptor, attribute.fragmentSize, numberAttribute(cut.fileBytes));
      setAttribute(descriptor, attribute.fragmentVersion, newest);
    });
}

async function copyMetadata(source: Copy, copy: Copy, { runCommand }: Work): Promise<void> {
  if (metadataOf(source) === metadataOf(copy)) return;
  const names = new Set([...Object.keys(source.attributes), ...Object.keys(copy.attributes)]);
  for (const name of [...names].filter((each) => userAttributes.test(each))) {
    const value = source.attributes[name];
    if (value === undefined) removeAttribute(copy.descriptor, name);
    else setAttribute(copy.descriptor, name, value);
  }
  const { stats } = source;
  // With fewer than five digits, chmod keeps the setgid bit of a directory.
  const mode = stats.isSymbolicLink() ? 'link' : (stats.mode & 0o7777n).toString(8).padStart(5, '0');
  const args = [copy.pinned, `+${stats.uid}:+${stats.gid}`, mode];
  const { ok, said } = await runInUnit(
    { script: ownerScript, args, timeoutMs: 30_000, maxOutputBytes: 4_096 },
    runCommand,
  );
  if (!ok) leave(`its owner and mode cannot be set: ${said}`);
}
