// Ends the interrupted moves of files: an only copy is kept, and an old one is deleted.
import { counted } from '../../../../shared/lib/counted.ts';
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import type { DamagedFile } from '../../../../shared/model/report/damaged-files.ts';
import { gfidIn, isHalfMoved } from '../../brick/attributes.ts';
import { subvolumesIn } from '../../gluster/parse-client-graph.ts';
import type { Applied } from '../verb.ts';
import { placeOfFile } from './bad-copies.ts';
import { type Change, changeCopies, saveCopies } from './executor/change-copies.ts';
import { createComparer } from './executor/compare-copies.ts';
import { asMoved, type Copy, namesOf, withMounted, withOwn } from './executor/copy.ts';
import { verdictOnMove } from './executor/must-remain.ts';
import { isOnNoSubvolume, proveFiles, proveListed } from './executor/prove-files.ts';
import { conclude, expectDone, leave, tryEach, valuesOf } from './executor/results.ts';
import type { Work } from './executor/work.ts';

/** With the PID of a rebalance, geo-replication does not repeat the deletion of an old copy. */
const asRebalance = '--client-pid=-3';

/** For the other bricks of a dispersed set. */
export async function saveFragments({ files }: RepairFiles, work: Work): Promise<Applied> {
  const savings = files.map((file) => ({ path: file.path, place: placeOfFile(file), isOfContent: true }));
  const results = await saveCopies(savings, work);
  return conclude(`saved ${counted(valuesOf(results).length, 'fragment')}`, results);
}

export async function settleMoves({ files }: RepairFiles, work: Work): Promise<Applied> {
  const comparer = createComparer(work.clock);
  const names = files.map(({ path }) => path);
  const gfids: string[] = [];
  for (const file of files)
    await withOwn(placeOfFile(file), work, async (copy) => {
      gfids.push(...[gfidIn(copy.attributes) ?? []].flat());
      names.push(...(await namesOf(copy)));
    });
  const settled = await work.withNewMounts(
    (mounts) => endMoves(files, { ...work, ...mounts }),
    [asRebalance],
  );
  if (settled.kind !== 'begun') return settled;
  const proved = await work.withNewMounts(async (mounts) => [
    // A client may have renamed a file while it had two copies, so the old name need not remain.
    ...(await proveListed(names, (path) => isOnNoSubvolume(path, mounts), mounts)),
    ...(await proveFiles(
      gfids.map((gfid) => ({ path: null, gfid, judge: comparer.expectReadable })),
      mounts,
    )),
  ]);
  return conclude(`${settled.message}; ${comparer.describe()}`, proved);
}

async function endMoves(files: readonly DamagedFile[], work: Work): Promise<Applied> {
  const found = await tryEach(files, (file) => withOwn(placeOfFile(file), work, asMarked));
  const marked = valuesOf(found);
  // A subvolume that is down is a reason to try again.
  for (const set of marked.length > 0 ? subvolumesIn(work.graph) : []) await work.rootOf(set);
  const results = await tryEach(marked, async (file) => {
    const change = await changeOf(file, work);
    expectDone(await changeCopies([change], work));
    return change.fate.kind;
  });
  const fates = valuesOf(results);
  const kept = fates.filter((kind) => kind === 'unmark').length;
  const done = `repaired ${counted(fates.length, 'file')} (only copy kept: ${kept}, old copy deleted: ${fates.length - kept})`;
  return conclude(done, [...found, ...results]);
}

interface Marked {
  readonly path: string;
  readonly gfid: string;
}

/** Null if the file has lost its marks. */
async function asMarked(copy: Copy): Promise<Marked | null> {
  const gfid = gfidIn(copy.attributes);
  if (gfid === null || !isHalfMoved(copy)) return null;
  // GlusterFS moves the names of such a file one by one.
  if (copy.stats.nlink > 2n) leave('it has hard links, so compare the copies');
  return { path: (await namesOf(copy))[0] ?? leave('GlusterFS has not recorded its name'), gfid };
}

async function changeOf({ path, gfid }: Marked, work: Work): Promise<Change> {
  const old =
    (await withMounted(work.own.subvolume, { gfid }, work, asMoved)) ??
    leave('its subvolume does not show it');
  const ifMissing = () => leave('it has just changed; stop the programs that use it');
  const target = { path, place: { paths: [path], gfid }, ifMissing };
  return (await verdictOnMove(path, old, work)) === 'keep'
    ? { ...target, fate: { kind: 'unmark', path, old }, mustRemain: [{ kind: 'itself' }] }
    : { ...target, fate: { kind: 'drop-old', path, old }, mustRemain: [{ kind: 'moved-copy', path, old }] };
}
