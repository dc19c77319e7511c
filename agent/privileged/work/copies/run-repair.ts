// The task of the reader that carries out one step of a repair of copies. Each stage reads the files again, so it can be repeated.
import { present } from '../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { LevelCopies } from '../../../../shared/model/plan/level-copies.ts';
import type { RepairFiles } from '../../../../shared/model/plan/repair-files.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';
import { requireBrick } from '../../brick/tree.ts';
import { requestChange } from '../../gluster/gluster-cli.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import { type MountEdges, partsAt, type WholeGraph } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { adoptFiles } from './adopt-files.ts';
import { checkCopies, discardBadCopies, discardShards, healBadCopies, saveBadCopies } from './bad-copies.ts';
import { discardLosers, saveLosers } from './differing-copies.ts';
import { Leave } from './executor/results.ts';
import type { VolumeFacts, VolumeWork, Work } from './executor/work.ts';
import { saveFragments, settleMoves } from './half-moved.ts';
import { healEntries } from './heal-entries.ts';
import { healNames } from './heal-names.ts';
import { joinFiles } from './join-files.ts';
import { discardLosingCopies, saveLosingCopies } from './split-brain.ts';

export type CopyStep = StepOf<
  'save-copies' | 'discard-copies' | 'heal-entries' | 'repair-files' | 'level-copies'
>;

export interface Repair {
  readonly step: CopyStep;
  readonly facts: VolumeFacts;
  readonly graph: WholeGraph;
  /** The path of the step's brick, so that no other reader is started while one hangs on it. */
  readonly brick: string | undefined;
}

export type RepairEdges = Pick<VolumeWork, 'clock' | 'runCommand' | 'savedRoot'> & Pick<MountEdges, 'rootOf'>;

type Stages<Step extends { stage: string }> = Record<
  Step['stage'],
  (step: Step, work: Work) => Promise<Applied>
>;

const fileStages: Stages<RepairFiles> = {
  check: checkCopies,
  'save-bad': saveBadCopies,
  discard: discardBadCopies,
  'discard-shards': discardShards,
  heal: healBadCopies,
  save: saveFragments,
  settle: settleMoves,
  join: joinFiles,
  adopt: adoptFiles,
};

const levelStages: Stages<LevelCopies> = { save: saveLosers, discard: discardLosers, heal: healNames };

const limitMs = 10 * minuteMs;

/** Throws MortarError if the step should be tried again, or is refused. */
export async function runRepair(
  { step, facts, graph }: Repair,
  edges: RepairEdges = { clock: systemClock, runCommand },
): Promise<Applied> {
  const unmounted = { ...edges, graph, runCommand: withinLimit(edges) };
  const withNewMounts: VolumeWork['withNewMounts'] = (use, options) => withMounts(unmounted, use, options);
  async function requestHeal(): Promise<Applied | null> {
    const { kind, message } = await requestChange(['volume', 'heal', step.volume], {
      ...edges,
      command: 'gluster',
    });
    return kind === 'accepted' ? null : { kind, message };
  }
  try {
    return await withMounts(unmounted, (mounts) =>
      runStage(step, { ...mounts, ...facts, withNewMounts, requestHeal }),
    );
  } catch (error) {
    // Another attempt would find the same.
    if (error instanceof Leave && error.reason === 'outdated')
      return { kind: 'failed', message: error.message };
    throw error;
  }
}

function runStage(step: CopyStep, ofVolume: VolumeWork): Promise<Applied> {
  if (step.kind === 'heal-entries') return healEntries(step, ofVolume);
  requireBrick(step.path, step.volumeId);
  const own = partsAt(ofVolume.graph, present(step.position, 'a position'));
  const work = { ...ofVolume, server: step.server, brick: step.path, own };
  switch (step.kind) {
    case 'save-copies':
      return saveLosingCopies(step, work);
    case 'discard-copies':
      return discardLosingCopies(step, work);
    case 'repair-files':
      return fileStages[step.stage](step, work);
    case 'level-copies':
      return levelStages[step.stage](step, work);
  }
}

/** Starts no program that could outlast the order. */
function withinLimit({ clock, runCommand }: RepairEdges): RunCommand {
  const endsAt = clock.elapsed() + limitMs;
  return async (command) => {
    if (clock.elapsed() + command.timeoutMs > endsAt)
      throw new MortarError('command-timed-out', 'the step has too little time left; repeat the repair');
    return runCommand(command);
  };
}
