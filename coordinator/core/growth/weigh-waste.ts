// Only files are demand. A volume that would have enough room without its waste is not expanded, except once in an emergency.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { hasMuchWaste, withoutWaste } from '../cluster/space/waste.ts';
import { subvolumeKeyAt } from '../cluster/subvolume-key.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import type { CrossedVolume, Wait } from './hold-and-cooldown.ts';
import { endedGrowths } from './past-growths.ts';
import { freeingsIn, historyWithout } from './waste-history.ts';
import { outgrownSubvolume, type Weighed, weighLevels } from './weigh-levels.ts';

/** Whether the volume needs space at `now` (ms since 1970), but would not without its waste. */
export function isLowByWaste(facts: VolumeFacts, now: number): boolean {
  if (!hasMuchWaste(facts.volume)) return false;
  const real = weighLevels(facts, now);
  if (real.level.kind !== 'below') return false;
  const cleaned = factsWithoutWaste(facts);
  const clean = weighLevels(cleaned, now);
  return clean.level.kind === 'above' || (needsSpace(facts, real) && !needsSpace(cleaned, clean));
}

function factsWithoutWaste(facts: VolumeFacts): VolumeFacts {
  const volume = withoutWaste(facts.volume);
  const histories = new Map(facts.state.histories);
  for (const { index, freeBytes } of facts.volume.subvolumes) {
    const key = subvolumeKeyAt(volume.volume, index);
    const history = histories.get(key);
    const newest = history?.recent.at(-1) ?? history?.hours.at(-1);
    const bytes = (volume.subvolumes[index]?.freeBytes ?? 0) - (freeBytes ?? 0);
    if (history && newest) histories.set(key, historyWithout(history, bytes, newest.at));
  }
  return { ...facts, volume, state: { ...facts.state, histories } };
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
  const repairedAt =
    freeingsIn(state.plans).find(({ step }) => step.volumeId === volume.volume.id)?.endedAt ?? 0;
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
export function waitAfterFreeing({ state, volume, now }: CrossedVolume): Wait | null {
  // Other volumes may share the disks.
  const last = freeingsIn(state.plans).find(
    ({ step, endedAt }) =>
      Math.abs(now - endedAt) < freedWithinMs &&
      bricksOf(volume).some(({ server }) => server?.name === step.server),
  );
  return last
    ? { words: 'waiting for the free space after a repair', endsAt: last.endedAt + freedWithinMs }
    : null;
}
