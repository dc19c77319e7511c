// Follows whether a plan has lowered cluster.min-free-disk (hazards/moves-limited.ts), which must be restored even if the plan fails.
import type { VolumeId } from '../../../shared/model/names.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { setsOption } from '../hazards/hazard.ts';
import { loweredLimit } from '../hazards/moves-limited.ts';

const { option, restoredTo } = loweredLimit;

/** Whether `step` lowers the limit for the move that follows. */
export function lowersLimit(step: Step): boolean {
  return setsOption(step, loweredLimit);
}

/** Whether `step` restores the limit. */
export function restoresLimit(step: Step): boolean {
  return setsOption(step, { option, value: restoredTo });
}

/** Whether the plan has lowered the limit, or may have, and not restored it yet: that of the volume `volumeId`, or of any. */
export function hasLoweredLimit({ plan, steps }: PlanRecord, volumeId?: VolumeId): boolean {
  return lastLimitChange(plan.steps, steps, volumeId) === 'lowered';
}

/** What the last ordered one of `steps` that sets the limit has left; null if there is none. A restore counts only when it is done. */
export function lastLimitChange(
  steps: readonly Step[],
  progress: readonly StepProgress[],
  volumeId?: VolumeId,
): 'lowered' | 'restored' | null {
  const isOurs = (step: Step) => volumeId === undefined || ('volumeId' in step && step.volumeId === volumeId);
  const last = steps.findLastIndex(
    (step, index) =>
      (lowersLimit(step) || restoresLimit(step)) && isOurs(step) && (progress[index]?.attempts ?? 0) > 0,
  );
  const step = steps[last];
  if (step === undefined) return null;
  return restoresLimit(step) && progress[last]?.status === 'done' ? 'restored' : 'lowered';
}

/** Whether the limit of `volume` is the lowered one. An operator may have set it, too. */
export function isLimitLow({ options }: Volume): boolean {
  return options[option] === loweredLimit.value;
}
