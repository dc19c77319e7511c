// Only files are demand. A volume that would have enough room without its waste is not expanded, except once in an emergency.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { hasMuchWaste, withoutWaste } from '../cluster/waste.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import type { CrossedVolume, Wait } from './hold-and-cooldown.ts';
import { endedGrowths, plansOfKind } from './past-growths.ts';
import { outgrownSubvolume, type Weighed, weighLevels } from './weigh-levels.ts';

/** Whether the volume needs space at `now` (ms since 1970), but would not without its waste. */
export function isLowByWaste(facts: VolumeFacts, now: number): boolean {
  if (!hasMuchWaste(facts.volume)) return false;
  const cleaned = { ...facts, volume: withoutWaste(facts.volume) };
  const [real, clean] = [weighLevels(facts, now), weighLevels(cleaned, now)];
  if (real.level.kind !== 'below') return false;
  return clean.level.kind === 'above' || (needsSpace(facts, real) && !needsSpace(cleaned, clean));
}

function needsSpace(facts: VolumeFacts, weighed: Weighed): boolean {
  return weighed.whyNot === null || outgrownSubvolume(facts, weighed) !== null;
}

/** Whether the volume may be expanded whatever its waste is. */
export function mayGrowForWaste(facts: CrossedVolume): boolean {
  return facts.crossings.emergencySince !== null && growthForWaste(facts) === undefined;
}

/**
 * The automatic expansion since the last repair that the files have not needed: they would still fit in the space before it. The plans show
 * this, so nothing has to be stored.
 */
export function growthForWaste(facts: VolumeFacts): PlanRecord | undefined {
  const { state, volume, policy } = facts;
  const repairedAt = lastFreedAt(facts);
  const { space } = withoutWaste(volume);
  if (space === null) return undefined;
  const usedBytes = space.sizeBytes - space.freeBytes;
  return endedGrowths(state, volume.volume).findLast(
    ({ plan, steps, approvedBy, endedAt }) =>
      approvedBy === 'policy' &&
      (endedAt ?? 0) > repairedAt &&
      plan.steps.some(({ kind }, at) => kind === 'add-brick' && steps[at]?.status === 'done') &&
      100 * usedBytes <= (100 - policy.level.freePercent) * (plan.before?.sizeBytes ?? 0),
  );
}

/** XFS frees the blocks of deleted files in the background. */
const freedWithinMs = 20_000;

/** The wait until the servers report the space that a repair has freed; null if it is over. The old figures would look like demand. */
export function waitAfterFreeing(facts: CrossedVolume): Wait | null {
  const endedAt = lastFreedAt(facts);
  if (Math.abs(facts.now - endedAt) >= freedWithinMs) return null;
  return { words: 'waiting for the free space after its repair', endsAt: endedAt + freedWithinMs };
}

/** 0 if the volume has had no such repair. */
function lastFreedAt({ state, volume }: VolumeFacts): number {
  const ends = plansOfKind(state, volume.volume, 'repair').flatMap(({ plan, steps }) =>
    steps.flatMap(({ status, endedAt }, at) =>
      plan.steps[at]?.kind === 'free-waste' && status === 'done' ? (endedAt ?? []) : [],
    ),
  );
  return Math.max(0, ...ends);
}
