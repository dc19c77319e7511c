// Carries out one stage of a repair of files on a brick of this server. Each stage reads the files again, so it can be repeated.
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import { gfidIn } from '../../brick/entries/entry-attributes.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { readGraph } from '../../mount/volume-graph.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';
import { volumeToRearrange } from '../volume-of-step.ts';
import { adoptFiles } from './adopt-files.ts';
import { checkCopies, discardCopies, discardShards, saveBadCopies } from './bad-copies.ts';
import { createComparer } from './compare-copies.ts';
import { conclude, namesOf, type WholeWork, withCopy, withinLimit } from './file-work.ts';
import { healCopies } from './heal-copies.ts';
import { joinFiles } from './join-files.ts';
import { findMislisted, isOnNoSubvolume, proveFiles } from './prove-files.ts';
import { saveFragments, settleMoves } from './settle-moves.ts';

const stages: Record<RepairFiles['stage'], (work: WholeWork & StepEdges) => Promise<Applied>> = {
  check: checkCopies,
  discard: discardCopies,
  heal: healCopies,
  save: saveFragments,
  settle: settleAndProve,
  join: joinFiles,
  adopt: adoptFiles,
  'save-bad': saveBadCopies,
  'discard-shards': discardShards,
};

export const repairFiles: Verb<'repair-files'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges) {
    const runCommand = withinLimit(edges);
    const found = await volumeToRearrange(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    if ([step, step.partner ?? step].some(({ position, path }) => volume.bricks[position]?.path !== path))
      return refused(`the bricks of ${volume.name} have changed`);
    await expectBrick(step, runCommand);
    const graph = await readGraph(volume.name, edges, volume);
    const hasTimes = isOptionOn(volume, 'features.ctime', true);
    const origin = { isArbiter: volume.bricks[step.position]?.isArbiter === true };
    const reserve = volume.options['storage.reserve'];
    const isDispersed = volume.disperseCount > 0;
    return stages[step.stage]({ ...edges, runCommand, step, graph, hasTimes, isDispersed, origin, reserve });
  },
};

/** A client may have renamed a file while it had two copies, so the old name need not remain. */
async function settleAndProve(work: WholeWork & StepEdges): Promise<Applied> {
  const comparer = createComparer(work.clock);
  const gfids: string[] = [];
  const names: string[] = [];
  for (const file of work.step.files)
    await withCopy(file, work, async (copy) => {
      gfids.push(...[gfidIn(copy.attributes) ?? []].flat());
      names.push(...(await namesOf(copy)));
    });
  const settled = await settleMoves(work);
  if (settled.kind !== 'begun') return settled;
  const wrong = await withMounts(work, async (mounted) => [
    ...(await findMislisted(
      [...names, ...work.step.files.map(({ path }) => path)],
      (path) => isOnNoSubvolume(path, mounted),
      mounted,
    )),
    ...(await proveFiles(
      gfids.map((gfid) => ({ path: null, gfid, judge: comparer.expectReadable })),
      mounted,
    )),
  ]);
  return conclude(`${settled.message}; ${comparer.describe()}`, wrong);
}
