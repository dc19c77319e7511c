// The questions about waste in the decision about a volume's space.

import { awaitsCount } from '../chores/count-waste.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import { adviseFreeing, describeDiskWaste } from '../cluster/space/waste.ts';
import { growthForWaste, isLowByWaste, mayGrowForWaste, waitAfterFreeing } from '../growth/weigh-waste.ts';
import { type Answer, describeCrossing, type VolumeQuestion, waiting } from './question.ts';

/** An automatic expansion waits at most this long for a count. */
const longestWaitMs = 15_000;
const askEveryMs = 1_000;

/** The answer for a volume that is only low because of its waste; null for any other. */
export function whetherOnlyWaste(question: VolumeQuestion): Answer | null {
  if (!isLowByWaste(question, question.now)) return waiting(question, waitAfterFreeing(question));
  if (mayGrowForWaste(question)) return null;
  const { volume } = question;
  const earlier = question.crossings.emergencySince === null ? undefined : growthForWaste(question);
  const once = earlier === undefined ? '' : `, and ${earlier.plan.id} has already expanded it once`;
  return {
    kind: 'waiting',
    sentence: `${describeCrossing(question)}, but its disks have ${describeDiskWaste(volume)}${once}. ${adviseFreeing(volume)}`,
  };
}

/** The wait for a count right before an automatic expansion, because files that are deleted on a brick do not change its free space. */
export function whetherCounted(question: VolumeQuestion, { plan, isAuto }: GrowthConclusion): Answer | null {
  if (!isAuto || !plan?.steps.some(({ kind }) => kind === 'add-brick' || kind === 'provide-disk'))
    return null;
  const { state, volume, now } = question;
  const countAskedAt = state.volumeTurns?.get(volume.volume.id)?.result?.countAskedAt ?? now;
  const isOver = Math.abs(now - countAskedAt) >= longestWaitMs;
  if (isOver || mayGrowForWaste(question) || !awaitsCount(volume, countAskedAt)) return null;
  const sentence = `${describeCrossing(question)}; first counting the space that no file holds`;
  return { kind: 'waiting', sentence, countAskedAt, wakeAt: now + (countAskedAt === now ? 1 : askEveryMs) };
}
