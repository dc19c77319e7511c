// Makes GlusterFS heal the losing copies of files, once these are saved. All losers of a file are blamed at once: between two marks, a heal
// would take the largest of the remaining copies.
import { truncate, utimes } from 'node:fs/promises';
import type { CopyChange, Overwrite } from '../../../../shared/model/plan/level-copies.ts';
import { withoutBlame } from '../../brick/blames.ts';
import type { BrickCopy } from '../../brick/entries/entry-attributes.ts';
import { writeAttribute } from '../../brick/entries/entry-attributes.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import { expectClosed } from '../../brick/entries/open-clients.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { runInUnit } from '../../host/run-in-unit.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { blameBricks } from '../crash/blame-bricks.ts';
import { attributesOfUsers, ofUsers } from './compare-copies.ts';
import { leave, tryEach } from './file-work.ts';
import {
  expectUnchanged,
  isUnwritten,
  type LevelWork,
  setOf,
  versionAttribute,
  versionOf,
  withGfid,
} from './level-work.ts';

export type Overwriting = CopyChange & { readonly fate: Overwrite };

/** This process may neither give files away nor set their setgid bits. A link has no mode. */
const ownerScript = 'chown "$2" "$1" && { [ "$3" = link ] || chmod "$3" "$1"; }';

/** Whether the source already blames all losers, as after an interrupted attempt. */
export async function isOverwritten({ shown, fate }: Overwriting, work: LevelWork): Promise<boolean> {
  if (work.isDispersed) return false;
  const aspects = fate.isOfContent ? (['data'] as const) : (['metadata'] as const);
  const isBlaming = await withGfid(fate.source, shown.gfid, work, ({ attributes }) =>
    losersOf(fate, work).every((position) => {
      const mark = attributes[`trusted.afr.${partsAt(work.graph, position).client}`] ?? '';
      return withoutBlame(mark, aspects) !== mark;
    }),
  );
  return isBlaming === true;
}

/** Returns a sentence for each file that is left. */
export async function overwriteCopies(changes: readonly Overwriting[], work: LevelWork): Promise<string[]> {
  const prepare = work.isDispersed ? outdateFragments : dropBlames;
  const { results, problems } = await tryEach(changes, async (change) => {
    // The saving of the other files has taken time, in which a client may have written this one.
    if (work.isDispersed && change.fate.isOfContent)
      await withEntry(work.step.path, gfidLink(change.shown.gfid), (own) =>
        expectClosed(own, work.runCommand),
      );
    await expectUnchanged(change, work);
    await prepare(change, work);
    return work.isDispersed ? null : change;
  });
  for (const alike of Map.groupBy(results, ({ fate }) => fate.keepers.join()).values()) {
    const blamed = alike.slice(0, 1).flatMap(({ fate }) => losersOf(fate, work));
    const marks = {
      content: alike.flatMap(({ fate, shown }) => (fate.isOfContent ? shown.gfid : [])),
      metadata: alike.map(({ shown }) => shown.gfid),
      names: [],
    };
    const blame = { blamed: blamed.map((position) => partsAt(work.graph, position)), isDispersed: false };
    const failed = await blameBricks(blame, marks, work.unmounted);
    for (const { path, shown } of alike)
      if (failed.has(shown.gfid)) problems.push(`${path}: ${failed.get(shown.gfid)}`);
  }
  return problems;
}

function losersOf({ keepers }: Overwrite, work: LevelWork): number[] {
  return setOf(work)
    .map((brick) => work.graph.bricks.indexOf(brick))
    .filter((position) => !keepers.includes(position));
}

/** A crash can leave marks that no index lists. Those of a loser would make a split-brain. */
async function dropBlames({ shown, fate }: Overwriting, work: LevelWork): Promise<void> {
  const keys = fate.keepers.map((position) => `trusted.afr.${partsAt(work.graph, position).client}`);
  for (const position of losersOf(fate, work))
    await withGfid(position, shown.gfid, work, async (copy) => {
      for (const key of keys) {
        const mark = copy.attributes[key] ?? '';
        const rest = withoutBlame(mark, fate.isOfContent ? ['data', 'metadata'] : ['metadata']);
        if (rest !== mark) await writeAttribute(copy, key, rest, work.runCommand);
      }
    });
}

/**
 * A dispersed set heals from enough fragments with one version and size, and takes the metadata that enough have. A loser gets version 0,
 * because a mark would raise that of the keepers, possibly to the one that the loser has.
 */
async function outdateFragments({ shown, fate, witnesses }: Overwriting, work: LevelWork): Promise<void> {
  const { gfid } = shown;
  const { runCommand } = work;
  const forEach = async (
    positions: readonly number[],
    act: (copy: BrickCopy, position: number) => Promise<unknown>,
  ) => {
    for (const position of positions) await withGfid(position, gfid, work, (copy) => act(copy, position));
  };
  const isThere = await withGfid(fate.source, gfid, work, async (source) => {
    const all = [...fate.keepers, ...losersOf(fate, work)];
    let equal = 0;
    await forEach(all, async (copy) => (equal += Number(metadataOf(copy) === metadataOf(source))));
    if (equal < work.needed) await forEach(all, (copy) => copyMetadata(source, copy, work));
    return true;
  });
  if (!isThere) leave('it has just been deleted');
  if (!fate.isOfContent) return;
  const versions: string[] = [];
  await forEach(fate.keepers, async (copy) => versions.push(await versionOf(copy, work)));
  await forEach(losersOf(fate, work), (copy) =>
    writeAttribute(copy, versionAttribute, '0'.repeat(32), runCommand),
  );
  const { cut } = fate;
  if (cut === undefined) return;
  const version = versions.sort().at(-1) ?? null;
  await forEach(fate.keepers, async (copy, position) => {
    const { pinned, stats } = copy;
    const seen = witnesses.find((each) => each.position === position)?.shown ?? shown;
    if (!isUnwritten(copy, seen)) leave('a client has just written it');
    await truncate(pinned, cut.fragmentBytes);
    await utimes(pinned, stats.atime, stats.mtime);
    await writeAttribute(copy, 'trusted.ec.size', cut.fileBytes.toString(16).padStart(16, '0'), runCommand);
    await writeAttribute(copy, versionAttribute, version, runCommand);
  });
}

function metadataOf(copy: BrickCopy): string {
  return `${copy.stats.mode} ${copy.stats.uid} ${copy.stats.gid} ${attributesOfUsers(copy)}`;
}

async function copyMetadata(source: BrickCopy, copy: BrickCopy, { runCommand }: LevelWork): Promise<void> {
  if (metadataOf(source) === metadataOf(copy)) return;
  for (const name of new Set([...Object.keys(source.attributes), ...Object.keys(copy.attributes)]))
    if (ofUsers.test(name)) await writeAttribute(copy, name, source.attributes[name] ?? null, runCommand);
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
