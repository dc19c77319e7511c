// Decides what to do about a volume's space, and why. Each activation makes one decision per volume, even if it is to wait. The questions
// have a fixed order, and the first obstacle gives the decision its sentence.

import { counted } from '../../../shared/lib/counted.ts';
import type { ExplainedDecision } from '../../../shared/model/decision.ts';
import type { Plan } from '../../../shared/model/plan.ts';
import { type Policy, policyObstacles } from '../../../shared/model/policy.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { whyTooEarly } from '../growth/defer-growth.ts';
import {
  type Crossings,
  type Wait,
  waitAfterLast,
  waitForNewSizes,
  waitForWindow,
} from '../growth/hold-and-cooldown.ts';
import { judgeBalance } from '../growth/judge-balance.ts';
import { crossedLevels } from '../growth/level.ts';
import { openProposal, plansOfKind, refusalsAmong } from '../growth/past-growths.ts';
import {
  gatesOfGrowth,
  type NoGrowth,
  type PlannedGrowth,
  planGrowth,
  planInPlace,
} from '../growth/plan-growth.ts';
import type { Growth } from '../growth/size-growth.ts';
import { whyBricksAddNothing } from '../growth/weigh-quota.ts';
import type { RecordFor } from '../plans/goal-rule.ts';
import { newestOpen } from '../plans/stored-plans.ts';
import { decideDisks } from './decide-disks.ts';
import { decideRebalance, noDeviceGrown } from './decide-rebalance.ts';
import {
  type Answer,
  blocked,
  describeCrossing,
  type Question,
  type VolumeQuestion,
  waitAfterCancel,
  waiting,
} from './question.ts';
import { answerAlone, askAbout } from './volume-questions.ts';

export interface GrowthConclusion extends Crossings {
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
      plan: answer.plan?.id ?? answer.runningPlan ?? openProposal(state, volume.volume)?.plan.id ?? null,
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
  const { policy, whyIncomplete } = question;
  const gates = gatesOfGrowth(question);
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

/** The cheapest first: growing a filesystem in place, then a rebalance if that is enough. */
function whetherRebalanced(question: Question): Answer | null {
  const { volume, policy, level, whyNot, balancing } = question;
  const { space } = volume;
  if (space === null || level.kind !== 'below' || balancing.whyNot !== null) return null;
  // The volume may need bricks soon, unless its quota or its history says otherwise.
  const isGrowthWanted =
    whyNot === null || (whyBricksAddNothing(volume, policy) ?? whyTooEarly(question, level)) === null;
  if (balancing.whyNotEnough !== null && isGrowthWanted) return null;
  const proposal = earlierPlanOf(question);
  const inPlace = planInPlace({ ...question, before: space, trigger: describeCrossing(question), proposal });
  if (inPlace === null) return decideRebalance(question, whyNot ?? 'a rebalance is sufficient');
  const refused = whetherRefused(question, inPlace, proposal);
  if (refused !== null) return withRelief(question, refused);
  return waiting(question, waitForGrowth(question)) ?? answerGrowth(question, inPlace);
}

function whetherGrown(question: Question): Answer {
  return withRelief(question, waiting(question, waitForGrowth(question)) ?? whetherPlanned(question));
}

/** If `growth` gives the volume no space, a rebalance at least uses the existing space. */
function withRelief(question: Question, growth: Answer): Answer {
  const isUrgent = question.crossings.emergencySince !== null;
  const isHeldBack =
    growth.kind === 'no-room' || growth.kind === 'blocked' || (isUrgent && growth.kind === 'waiting');
  const relief = isHeldBack ? reliefOf(question) : null;
  if (relief === null) return growth;
  const rebalance = decideRebalance(relief, growth.reasons?.[0] ?? growth.sentence);
  if (rebalance.plan !== undefined) return { ...growth, ...rebalance };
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
  if (level === undefined) return null;
  // An operator may request what the policy does not plan.
  const allowing: Policy = { ...policy, balance: { ...policy.balance, mode: 'plan' } };
  const relief = judgeBalance({ state, volume, policy: allowing }, level);
  return relief.whyNot === null ? { ...question, level, balancing: relief } : null;
}

function waitForGrowth(question: Question): Wait | null {
  const { policy, now } = question;
  // The maintenance window applies only to automatic growths. An approving operator decides about the time.
  return waitAfterLast('expansion', question) ?? (policy.mode === 'auto' ? waitForWindow(policy, now) : null);
}

function whetherPlanned(question: Question): Answer {
  const { volume, balancing } = question;
  const trigger = describeCrossing(question);
  if (volume.space === null) return { kind: 'blocked', sentence: `${trigger}, but its space is unknown` };
  // A single subvolume cannot be rebalanced.
  const others =
    volume.subvolumes.length === 1
      ? []
      : [noDeviceGrown, `a rebalance alone is not planned: ${balancing.whyNot ?? balancing.whyNotEnough}`];
  const wanted = { ...question, before: volume.space, trigger, others };
  const proposal = earlierPlanOf(question);
  const growth = planGrowth({ ...wanted, proposal });
  if (growth.kind !== 'planned') return answerNoGrowth(wanted, growth);
  return whetherRefused(question, growth, proposal) ?? answerGrowth(question, growth);
}

/** The open proposal, or else the growth that an operator has refused. The refusal holds as long as the cancelled plan would. */
function earlierPlanOf({ state, volume, now }: Question): RecordFor<'grow'> | undefined {
  const growths = plansOfKind(state, volume.volume, 'grow');
  return newestOpen(growths) ?? refusalsAmong(growths, now)[0];
}

function whetherRefused(
  question: Question,
  { plan }: PlannedGrowth,
  earlier?: RecordFor<'grow'>,
): Answer | null {
  if (earlier?.status !== 'cancelled' || plan !== earlier.plan) return null;
  const { id, reasons, candidates } = plan;
  const { words, endsAt } = waitAfterCancel(earlier, question.volume.volume);
  const sentence = `${describeCrossing(question)}; ${id}, which would expand it, ${words}`;
  return { kind: 'waiting', sentence, reasons, candidates, wakeAt: endsAt };
}

function answerNoGrowth(wanted: Growth, growth: NoGrowth): Answer {
  const { kind, reasons, candidates, limits, limitEndsAt: wakeAt, changed } = growth;
  const common = { reasons, candidates, limits, changed, wakeAt };
  const what = kind === 'no-room' ? 'there is no room to expand it' : 'it cannot be expanded';
  const sentence = `${wanted.trigger}, but ${what}: ${reasons[0]}`;
  if (kind === 'no-room') return decideDisks(wanted, { ...common, kind, sentence });
  return { ...common, kind: 'blocked', sentence };
}

function answerGrowth(question: Question, { plan, limits, changed }: PlannedGrowth): Answer {
  const crossing = describeCrossing(question);
  const isAuto = question.policy.mode === 'auto';
  const sentence = isAuto
    ? `${crossing}: ${plan.id} expands it`
    : `${crossing}; the plan to expand it is pending approval: ${plan.id}`;
  const { reasons, candidates } = plan;
  return { kind: isAuto ? 'growing' : 'proposed', sentence, reasons, candidates, plan, limits, changed };
}
