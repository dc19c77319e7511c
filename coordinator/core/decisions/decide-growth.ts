// Decides what to do about a volume's space, and why. Each activation makes one decision per volume, even if it is to wait. The questions
// have a fixed order, and the first obstacle gives the decision its sentence.

import { counted } from '../../../shared/lib/counted.ts';
import { policyObstacles } from '../../../shared/model/policy/policy-problems.ts';
import { isAllowedBy } from '../chores/stops.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import type { State } from '../cluster/state.ts';
import { growsInPlace } from '../growth/grow-in-place.ts';
import { waitForFreedSpace, waitForNewSizes } from '../growth/hold-and-cooldown.ts';
import { describeAppends } from '../growth/judge-headroom.ts';
import { openProposal } from '../growth/past-growths.ts';
import { gatesOfGrowth } from '../growth/plan-growth.ts';
import { isAtRest, whyNoSpaceWanted } from '../growth/weigh-levels.ts';
import { decideBricks, decideInPlace, decideLarger } from './decide-bricks.ts';
import { decideRebalance, withoutBricks } from './decide-rebalance.ts';
import { type Answer, blocked, type Question, type VolumeQuestion, waiting } from './question.ts';
import { answerAlone, askAbout, whetherNoRelief } from './volume-questions.ts';

/**
 * Decides about `volume` of `cluster`, which is the view of `state`. If the volume stays unchanged, the considered slots are listed only if
 * `isExplained`: an activation decides about hundreds of volumes, each with thousands of slots.
 */
export function decideGrowth(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  isExplained = true,
): GrowthConclusion {
  return decideEvaluated(askAbout(state, cluster, volume, cluster.now), cluster, isExplained);
}

/** The same for a volume whose thresholds are already evaluated. */
export function decideEvaluated(
  own: VolumeQuestion,
  cluster: Cluster,
  isExplained: boolean,
): GrowthConclusion {
  const question = { ...own, cluster, isExplained };
  const answer =
    answerAlone(own) ??
    whetherHeld(question) ??
    whetherOnlyInPlace(question) ??
    whetherRebalanced(question) ??
    decideBricks(question);
  return conclude(own, answer);
}

/** The same conclusion for `volume` at `now` (ms since 1970); null if it needs a current view of `cluster`. */
export function decideAlone(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  now: number,
): GrowthConclusion | null {
  const question = askAbout(state, cluster, volume, now);
  const answer = answerAlone(question);
  return answer && conclude(question, answer);
}

export function conclude(question: VolumeQuestion, answer: Answer): GrowthConclusion {
  const { state, volume, policy, crossings } = question;
  const [first] = question.headrooms;
  return {
    decision: {
      volume: volume.volume.name,
      kind: answer.kind,
      sentence: answer.sentence,
      reasons: [...(answer.reasons ?? [])],
      candidates: answer.candidates ?? [],
      plan: answer.plan?.id ?? answer.runningPlan ?? openProposal(state, volume.volume)?.plan.id ?? null,
    },
    plan: answer.plan ?? null,
    isAuto: isAllowedBy('expand', policy) && answer.needsApproval !== true,
    changed: answer.changed ?? null,
    limits: answer.limits ?? [],
    isRebalanceUseful: answer.isRebalanceUseful ?? false,
    ...(answer.blankDisks && { blankDisks: answer.blankDisks }),
    ...(answer.countAskedAt !== undefined && { countAskedAt: answer.countAskedAt }),
    ...(first && {
      headroom: { isAtRest: isAtRest(question), isShort: first.isShort, appends: describeAppends(first) },
    }),
    ...crossings,
    ...(answer.wait !== undefined && { wait: answer.wait }),
    wakeAt: answer.wakeAt ?? null,
  };
}

/** Some gates hold back new bricks, but not larger filesystems. */
function whetherHeld(question: Question): Answer | null {
  const held = whetherAllowed(question);
  if (held === null) return whetherSettling(question);
  const { space } = question.volume;
  const answer = space && decideInPlace(question, space);
  // If an operator has refused the growth, the answer can be a rebalance.
  const isInPlace = answer !== null && (answer.plan == null || growsInPlace(answer.plan));
  if (!isInPlace || whetherAllowed(question, { isInPlace }) !== null) return held;
  return whetherSettling(question) ?? answer;
}

function whetherSettling(question: Question): Answer | null {
  const { state, cluster, volume } = question;
  return waiting(question, waitForNewSizes(state, cluster, volume.volume) ?? waitForFreedSpace(question));
}

function whetherAllowed(question: Question, { isInPlace = false } = {}): Answer | null {
  const { policy, whyIncomplete } = question;
  const gates = gatesOfGrowth(question, { isInPlace });
  // The gates do not ask for a server that its peers have detached, although a brick is still there.
  const reasons = gates.length === 0 && whyIncomplete !== null ? [whyIncomplete] : gates;
  if (reasons.length > 0) {
    const answer = blocked(question, 'cannot be changed now', reasons);
    const more = reasons.length === 1 ? '' : ` (and ${counted(reasons.length - 1, 'more reason')})`;
    return { ...answer, sentence: `${answer.sentence}${more}` };
  }
  const problems = policyObstacles(policy);
  return problems.length === 0 ? null : blocked(question, 'its policy is invalid', problems);
}

/** A full subvolume whose files stay where they are can only be relieved by larger filesystems. */
function whetherOnlyInPlace(question: Question): Answer | null {
  const { space } = question.volume;
  const noRelief = whetherNoRelief(question);
  return noRelief === null || space === null ? noRelief : (decideLarger(question, space) ?? noRelief);
}

/** The cheapest first: growing a filesystem in place, then a rebalance if that is enough. */
function whetherRebalanced(question: Question): Answer | null {
  const { volume, policy, level, whyNot, balancing } = question;
  const { space } = volume;
  if (space === null || level.kind !== 'below' || balancing.whyNot !== null) return null;
  // The volume may need bricks soon, unless its quota or its history says otherwise.
  const isGrowthWanted = whyNot === null || whyNoSpaceWanted(question, level) === null;
  // Bricks that no rebalance follows do not replace one, and a rebalance that waits for approval must not replace them.
  const isExpanded =
    policy.balance.mode === 'auto' ? balancing.whyNotEnough !== null && isGrowthWanted : whyNot === null;
  if (isExpanded) return null;
  const alternatives = withoutBricks(whyNot ?? 'a rebalance is sufficient');
  return decideLarger(question, space) ?? decideRebalance(question, alternatives);
}
