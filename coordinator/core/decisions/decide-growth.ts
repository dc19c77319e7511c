// Decides what to do about a volume's space, and why. Each activation makes one decision per volume, even if it is to wait. The questions
// have a fixed order, and the first obstacle gives the decision its sentence.

import { counted } from '../../../shared/lib/counted.ts';
import type { ExplainedDecision } from '../../../shared/model/decision.ts';
import type { Plan } from '../../../shared/model/plan.ts';
import { type Policy, policyObstacles } from '../../../shared/model/policy.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { atTime } from '../cluster/wording.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedGrowthGates } from '../gates/volume-gates.ts';
import { type Wait, waitAfterLast, waitForNewSizes, waitForWindow } from '../growth/hold-and-cooldown.ts';
import { judgeBalance } from '../growth/judge-balance.ts';
import { crossedLevels } from '../growth/level.ts';
import { lastRefusal, openProposal, refusalMs } from '../growth/past-growths.ts';
import { type GrowthPlan, planGrowth, planInPlace } from '../growth/plan-growth.ts';
import { whyTooEarly } from '../growth/too-early.ts';
import { whyBricksAddNothing } from '../growth/weigh-quota.ts';
import { clusterBefore } from './before-plan.ts';
import { decideDisks } from './decide-disks.ts';
import { decideRebalance } from './decide-rebalance.ts';
import { type Answer, describeCrossing, type Question, type VolumeQuestion, waiting } from './question.ts';
import { answerAlone, askAbout } from './volume-questions.ts';

export interface GrowthConclusion {
  readonly decision: ExplainedDecision;
  /** The plan to propose or run, or null. */
  readonly plan: Plan | null;
  /** Whether the policy runs the plan without approval. */
  readonly isAuto: boolean;
  /** Why the volume's open proposal no longer holds; null if it does, if there is none, or if it was not checked. */
  readonly changed: string | null;
  /** The limits that prevent a growth; one sentence each. */
  readonly limits: readonly string[];
  /** Whether a rebalance that an operator requests would free space, although the decision plans none. */
  readonly isRebalanceUseful: boolean;
  /** Since when the threshold is crossed, ms since 1970; null if it is not. */
  readonly crossedSince: number | null;
  /** The same for the emergency threshold. */
  readonly emergencySince: number | null;
  /** When the decision may change without a new report; null if it cannot. */
  readonly wakeAt: number | null;
}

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
  const own = askAbout(state, volume, cluster.now);
  const question = { ...own, cluster, isExplained };
  const answer =
    answerAlone(own) ??
    whetherAllowed(question) ??
    waiting(question, waitForNewSizes(state, cluster, volume.volume)) ??
    whetherRebalanced(question) ??
    whetherGrown(question);
  return conclude(own, answer);
}

/** The same conclusion for `volume` at `now` (ms since 1970); null if it also depends on the rest of the cluster. */
export function decideAlone(state: State, volume: ClusterVolume, now: number): GrowthConclusion | null {
  const question = askAbout(state, volume, now);
  const answer = answerAlone(question);
  return answer && conclude(question, answer);
}

function conclude({ state, volume, policy, crossings }: VolumeQuestion, answer: Answer): GrowthConclusion {
  return {
    decision: {
      volume: volume.volume.name,
      kind: answer.kind,
      sentence: answer.sentence,
      reasons: [...(answer.reasons ?? [])],
      candidates: answer.candidates ?? [],
      plan: answer.plan?.id ?? answer.record?.plan.id ?? openProposal(state, volume.volume)?.plan.id ?? null,
    },
    plan: answer.plan ?? null,
    isAuto: policy.mode === 'auto' && answer.needsApproval !== true,
    changed: answer.changed ?? null,
    limits: answer.limits ?? [],
    isRebalanceUseful: answer.isRebalanceUseful ?? false,
    ...crossings,
    wakeAt: answer.wakeAt ?? null,
  };
}

function whetherAllowed(question: Question): Answer | null {
  const { state, cluster, volume, policy, whyIncomplete } = question;
  const crossing = describeCrossing(question);
  const gates = closedGrowthGates({ cluster, volume, ...ongoing(state, cluster, volume, true) });
  // The gates do not ask for a server that its peers have detached, although a brick is still there.
  const reasons = gates.length === 0 && whyIncomplete !== null ? [whyIncomplete] : gates;
  if (reasons.length > 0) {
    const more = reasons.length === 1 ? '' : ` (and ${counted(reasons.length - 1, 'more reason')})`;
    return {
      kind: 'blocked',
      sentence: `${crossing}, but cannot be changed now: ${reasons[0]}${more}`,
      reasons,
    };
  }
  const problems = policyObstacles(policy);
  if (problems.length > 0) {
    return {
      kind: 'blocked',
      sentence: `${crossing}, but its policy is invalid: ${problems[0]}`,
      reasons: problems,
    };
  }
  return null;
}

/** The cheapest first: growing a filesystem in place, then a rebalance if that is enough. */
function whetherRebalanced(question: Question): Answer | null {
  const { state, cluster, volume, policy, level, whyNot, balancing } = question;
  const { space } = volume;
  if (space === null || level.kind !== 'below' || balancing.whyNot !== null) return null;
  // The volume may need bricks soon, unless its quota or its history says otherwise.
  const isGrowthWanted =
    whyNot === null ||
    (whyBricksAddNothing(volume, policy) ?? whyTooEarly(state, volume, policy, level)) === null;
  if (balancing.whyNotEnough !== null && isGrowthWanted) return null;
  const wanted = { volume, policy, before: space, trigger: describeCrossing(question) };
  const inPlace = planInPlace(state, cluster, wanted);
  if (inPlace !== null) return waiting(question, waitForGrowth(question)) ?? answerGrowth(question, inPlace);
  return decideRebalance(question, [
    noDeviceGrown,
    `no new bricks: ${whyNot ?? 'a rebalance is sufficient'}`,
  ]);
}

const noDeviceGrown = 'no filesystem can be expanded in place';

/** New bricks. If none are available, a rebalance at least uses the existing space. */
function whetherGrown(question: Question): Answer {
  const growth = waiting(question, waitForGrowth(question)) ?? whetherPlanned(question);
  const isUrgent = question.crossings.emergencySince !== null;
  const isHeldBack =
    growth.kind === 'no-room' || growth.kind === 'blocked' || (isUrgent && growth.kind === 'waiting');
  const relief = isHeldBack ? reliefOf(question) : null;
  if (relief === null) return growth;
  const whyNoBricks = growth.reasons?.[0] ?? growth.sentence;
  const rebalance = decideRebalance(relief, [noDeviceGrown, `no new bricks: ${whyNoBricks}`]);
  if (rebalance.plan != null) return { ...growth, ...rebalance };
  const wakeAt = growth.wakeAt ?? rebalance.wakeAt ?? null;
  // What prevents both is said once.
  if (rebalance.isRebalanceUseful !== true) return { ...growth, wakeAt };
  const reasons = [...(growth.reasons ?? []), rebalance.sentence];
  return { ...growth, reasons, isRebalanceUseful: true, wakeAt };
}

/**
 * The question whether to move files off the fullest subvolume; null if that would not relieve it. The growth may be wanted for inodes or
 * shares, while space is low, too.
 */
function reliefOf(question: Question): Question | null {
  const { state, volume, policy, balancing } = question;
  if (balancing.whyNot === null) return question;
  const level = crossedLevels(volume, policy).find(({ by }) => by === 'percent' || by === 'bytes');
  // An operator may request what the policy does not plan.
  const allowing: Policy = { ...policy, balance: { ...policy.balance, mode: 'plan' } };
  const relief = level && { ...question, level, balancing: judgeBalance(state, volume, allowing, level) };
  return relief === undefined || relief.balancing.whyNot !== null ? null : relief;
}

function waitForGrowth({ state, cluster, volume, policy, crossings }: Question): Wait | null {
  return (
    waitAfterLast('expansion', state, volume.volume, policy, crossings, cluster.now) ??
    // The maintenance window applies only to automatic growths. An approving operator decides about the time.
    (policy.mode === 'auto' ? waitForWindow(policy, cluster.now) : null)
  );
}

function whetherPlanned(question: Question): Answer {
  const { state, cluster, volume, policy, isExplained, balancing } = question;
  const crossing = describeCrossing(question);
  const { space } = volume;
  if (space === null) return { kind: 'blocked', sentence: `${crossing}, but its space is unknown` };
  // A single subvolume cannot be rebalanced.
  const others =
    volume.subvolumes.length === 1
      ? []
      : [noDeviceGrown, `a rebalance alone is not planned: ${balancing.whyNot ?? balancing.whyNotEnough}`];
  const wanted = { volume, policy, before: space, trigger: crossing, others };
  const refused = whetherRefused(question, wanted);
  if (refused !== null) return refused;
  const growth = planGrowth(state, cluster, { ...wanted, isExplained });
  if (growth.kind === 'planned') return answerGrowth(question, growth);
  const disks = growth.kind === 'no-room' ? decideDisks(question, wanted, growth) : null;
  if (disks !== null) return disks;
  const { kind, reasons, candidates, limits, limitEndsAt, changed } = growth;
  return {
    kind: kind === 'no-room' ? 'no-room' : 'blocked',
    sentence: `${crossing}, but ${kind === 'no-room' ? 'there is no room to expand it' : 'it cannot be expanded'}: ${reasons[0]}`,
    reasons,
    candidates,
    limits,
    changed,
    wakeAt: limitEndsAt,
  };
}

function answerGrowth(question: Question, growth: GrowthPlan & { kind: 'planned' }): Answer {
  const { plan, limits, changed } = growth;
  const crossing = describeCrossing(question);
  const isAuto = question.policy.mode === 'auto';
  return {
    kind: isAuto ? 'growing' : 'proposed',
    sentence: isAuto
      ? `${crossing}: ${plan.id} expands it`
      : `${crossing}; the plan to expand it is pending approval: ${plan.id}`,
    reasons: plan.reasons,
    candidates: plan.candidates,
    plan,
    limits,
    changed,
  };
}

/**
 * A refusal by an operator holds while the plan would be the same as the cancelled one. A plan that an operator requests is an open
 * proposal instead.
 */
function whetherRefused(
  { state, cluster, volume: { volume } }: Question,
  wanted: Parameters<typeof planGrowth>[2],
): Answer | null {
  const refusal = lastRefusal(state, volume, cluster.now, 'grow');
  if (refusal === undefined || openProposal(state, volume) !== undefined) return null;
  const before = clusterBefore(refusal.plan, cluster);
  const growth = planGrowth(state, before, { ...wanted, proposal: refusal });
  if (growth.kind !== 'planned' || growth.plan.id !== refusal.plan.id) return null;
  const endsAt = (refusal.endedAt ?? 0) + refusalMs;
  return {
    kind: 'waiting',
    sentence: `${wanted.trigger}; ${refusal.plan.id}, which would expand it, was cancelled by ${refusal.cancelledBy} and is not proposed again until ${atTime(endsAt)}. To propose it now: mortar grow ${volume.name}`,
    reasons: refusal.plan.reasons,
    candidates: refusal.plan.candidates,
    wakeAt: endsAt,
  };
}
