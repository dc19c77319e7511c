// Carries out one stage of a repair of files on a brick of this server. Each stage reads the files again, so it can be repeated.
import { MortarError } from '../../../shared/lib/errors.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { RepairFiles } from '../../../shared/model/plan/repair-files.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { checkCopies, discardCopies } from '../file-repair/bad-copies.ts';
import type { FileWork } from '../file-repair/file-work.ts';
import { healCopies } from '../file-repair/heal-copies.ts';
import { saveFragments, settleMoves } from '../file-repair/settle-moves.ts';
import { readGraph } from '../file-repair/volume-graph.ts';
import { expectBrick } from '../root-observers/read-brick-attributes.ts';
import { type Applied, refused, type StepEdges, type Verb } from './verb.ts';
import { volumeToRearrange } from './volume-of-step.ts';

/** An order has eleven minutes. */
const limitMs = 10 * minuteMs;

const stages: Record<RepairFiles['stage'], (work: FileWork & StepEdges) => Promise<Applied>> = {
  check: checkCopies,
  discard: discardCopies,
  heal: healCopies,
  save: saveFragments,
  settle: settleMoves,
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
    const graph = await readGraph(volume.name, edges);
    const hasTimes = isOptionOn(volume, 'features.ctime', true);
    return stages[step.stage]({ ...edges, runCommand, step, graph, hasTimes });
  },
};

/** Starts no program that could outlast the order. */
function withinLimit({ clock, runCommand }: StepEdges): RunCommand {
  const endsAt = clock.elapsed() + limitMs;
  return async (command) => {
    if (clock.elapsed() + command.timeoutMs > endsAt)
      throw new MortarError('command-timed-out', 'the step has too little time left; repeat the repair');
    return runCommand(command);
  };
}
