// The rule of the stages of a repair of files. Deleted copies are healed even if the plan fails or is cancelled, because nothing else
// records that they are missing.
import { healAfter } from '../../../../shared/model/plan/repair-files.ts';
import { closedFileGates } from '../../gates/file-repair-gates.ts';
import { whyPartnerIsDamaged } from '../../redundancy/heals/copies-needed.ts';
import { type StepRule, volumeOfStep } from '../step-rule.ts';
import { serverRule } from './server-rules.ts';

export const repairFilesRule: StepRule<'repair-files'> = serverRule({
  whyNotYet(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    if (volume === undefined) return `no server knows ${step.volume}`;
    return closedFileGates(cluster, volume, step.stage)[0] ?? null;
  },

  whyAbandoned(step, cluster) {
    const volume = step.stage === 'discard' ? volumeOfStep(step, cluster) : undefined;
    return volume === undefined ? null : whyPartnerIsDamaged(volume, step);
  },

  stop: (step, _, done) =>
    step.stage !== 'discard' || done.some((each) => each.kind === step.kind && each.stage === 'heal')
      ? null
      : healAfter(step),
});

/** It needs no stop: marks heal by themselves, and the next scrub finds the names that are still missing. */
export const levelCopiesRule: StepRule<'level-copies'> = serverRule({
  keepsOutcome: true,

  whyNotYet(step, cluster) {
    const volume = volumeOfStep(step, cluster);
    if (volume === undefined) return `no server knows ${step.volume}`;
    return closedFileGates(cluster, volume, 'discard')[0] ?? null;
  },
});
