// The rules of the steps that verify a move. The first turns the changelog on and then waits for the lists; the second waits for the
// comparison and then turns it off. Chores do the work on the bricks meanwhile (chores/take-census.ts).

import type { PlanRecord, StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { describeVerification, isAccountedFor } from '../../../../shared/model/plan/verification.ts';
import { changelogOption, hasOwnChangelog } from '../../../../shared/model/volume/changelog.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { sessionsOf } from '../../cluster/volume-sessions.ts';
import { gatesWithoutOptions } from '../../gates/volume-gates.ts';
import { censusWork } from '../census-work.ts';
import { observeChange, observeVolume } from '../observe-change.ts';
import {
  changeByCommand,
  poolServers,
  type StepObservation,
  type StepRule,
  type VolumeStep,
  volumeOfStep,
  whyVolumeClosed,
} from '../step-rule.ts';

const common = { ...changeByCommand, isWholeAtAnyTime: true, witnesses: poolServers } as const;

export const recordFilesRule: StepRule<'record-files'> = {
  ...common,
  outcomeDone: 'starts',
  observe: (step, cluster, progress) =>
    observeVolume(step, cluster, (volume) => {
      const changelog = observeChangelog(step, cluster, progress);
      if (changelog.kind !== 'shown') return changelog;
      const work = censusWork(step, volume, cluster);
      if (work.kind === 'left') return work.observed;
      return { kind: 'shown', note: work.result && describeVerification(work.result) };
    }),
  whyNotYet: (step, cluster) => whyVolumeClosed(step, cluster, []),
};

/** The step is also ordered if the changelog is on, so that the lists wait for the window and the gates. */
export function observeChangelog(
  step: VolumeStep,
  cluster: Cluster,
  { attempts }: StepProgress,
): StepObservation {
  return observeChange(step, cluster, {
    what: 'the changelog',
    isIn: (volume) => attempts > 0 && isOptionOn(volume, changelogOption, false),
  });
}

export const verifyFilesRule: StepRule<'verify-files'> = {
  ...common,
  observe: (step, cluster, { verification, status }) =>
    observeVolume(step, cluster, (volume) => {
      const work = step.isSkipped || verification ? null : censusWork(step, volume, cluster);
      if (work?.kind === 'left') return work.observed;
      const result = verification ?? work?.result;
      const shown = { kind: 'shown', note: result ? describeVerification(result) : null } as const;
      // A stop does not wait for the pool. A later plan turns the changelog off (decisions/restore-limit.ts).
      const isPostponed = step.isSkipped && status === 'waiting' && whyNotOff(step, cluster) !== null;
      if (isPostponed || sessionsOf(volume).length > 0) return shown;
      const off = observeChange(step, cluster, {
        what: 'the end of the changelog',
        isIn: (each) => !hasOwnChangelog(each),
      });
      return off.kind === 'shown' ? shown : off;
    }),
  whyNotYet: whyNotOff,
};

function whyNotOff(step: VolumeStep, cluster: Cluster): string | null {
  const volume = volumeOfStep(step, cluster);
  const except = volume === undefined ? [] : gatesWithoutOptions(cluster, volume, [changelogOption]);
  return whyVolumeClosed(step, cluster, [...except, 'no-removal-open']);
}

/** The result of a comparison, once there is one. The servers forget it when the step is done. */
export function noteVerification(
  step: Step,
  cluster: Cluster,
  progress: StepProgress,
): Partial<StepProgress> {
  if (step.kind !== 'verify-files' || step.isSkipped || progress.verification !== undefined) return {};
  const volume = volumeOfStep(step, cluster);
  const work = volume && censusWork(step, volume, cluster);
  return work?.kind === 'ended' && work.result !== null ? { verification: work.result } : {};
}

/** Why the plan pauses after the step at `index` instead of removing bricks; null if it goes on. */
export function whyRemovalPauses(
  { plan, steps }: PlanRecord,
  index: number,
  cluster: Cluster,
): string | null {
  const [result, next] = [steps[index]?.verification, plan.steps[index + 1]];
  if (result === undefined || isAccountedFor(result) || next?.kind !== 'check-emptied') return null;
  // An operator may have committed or stopped it.
  if (volumeOfStep(next, cluster)?.volume.bricks.every(({ isLeaving }) => !isLeaving)) return null;
  const cancel = `To keep the bricks: mortar plan cancel ${plan.id}`;
  return result.kind === 'compared'
    ? `paused because not all names are accounted for. ${cancel}`
    : `paused because the move cannot be verified. ${cancel}. To remove them anyway: mortar plan resume ${plan.id}`;
}

/** Whether the plan would go on to remove bricks that may have the last copy of a missing name. */
export function lacksNames({ plan, steps }: PlanRecord): boolean {
  return steps.some(
    ({ verification }, at) =>
      verification?.kind === 'compared' &&
      !isAccountedFor(verification) &&
      plan.steps[at + 1]?.kind === 'check-emptied' &&
      steps[at + 1]?.status !== 'done',
  );
}
