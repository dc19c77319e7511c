// The questions about waste in the decision about a volume's space.

import { awaitedCounts } from '../chores/count-waste.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import { adviseFreeing, describeDiskWaste } from '../cluster/space/waste.ts';
import { openProposal } from '../growth/past-growths.ts';
import { growthForWaste, isLowByWaste, mayGrowForWaste, waitAfterFreeing } from '../growth/weigh-waste.ts';
import { type Answer, describeCrossing, type VolumeQuestion, waiting } from './question.ts';

/** An expansion waits at most this long for a count. Outside emergencies, twice the duration of the last one is added. */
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

/** The wait for a count right before an expansion starts or is first proposed, because files that are deleted on a brick do not change its free space. */
export function whetherCounted(question: VolumeQuestion, { plan, isAuto }: GrowthConclusion): Answer | null {
  if (!plan?.steps.some(({ kind }) => kind === 'add-brick' || kind === 'provide-disk')) return null;
  const { state, volume, now } = question;
  if (!isAuto && openProposal(state, volume.volume) !== undefined) return null;
  const countAskedAt = state.volumeTurns?.get(volume.volume.id)?.result?.countAskedAt ?? now;
  const awaited = awaitedCounts(volume, countAskedAt);
  const extraMs = question.crossings.emergencySince === null ? 2 * Math.max(0, ...awaited) : 0;
  const isOver = Math.abs(now - countAskedAt) >= longestWaitMs + extraMs;
  if (isOver || mayGrowForWaste(question) || awaited.length === 0) return null;
  const sentence = `${describeCrossing(question)}; first counting the space that no file holds`;
  return { kind: 'waiting', sentence, countAskedAt, wakeAt: now + (countAskedAt === now ? 1 : askEveryMs) };
}
