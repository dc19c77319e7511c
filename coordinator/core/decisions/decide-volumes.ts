// Decides about the space of all volumes, and adopts the plans. A pool makes one change at a time and may have too few slots for all, so the
// most urgent volume is decided first.

import { isSameJson } from '../../../shared/lib/same-json.ts';
import { isGrowth, volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type GrowthConclusion, whyHeldBack } from '../cluster/conclusion.ts';
import { membersAmong } from '../cluster/members.ts';
import { openPlansFor, plansFor, withRecords } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import {
  isDue,
  type LastTurns,
  type Task,
  type Turns,
  takeTurns,
  turnsPerActivation,
} from '../cluster/take-turns.ts';
import { endPlan } from '../execution/cancel-plan.ts';
import { fillRateOf, lastsForLeadTime } from '../growth/fill-rate.ts';
import { leastFreePercent } from '../growth/level.ts';
import { hasTarget } from '../growth/size-growth.ts';
import { isAtRest } from '../growth/weigh-levels.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import { policyOf } from '../plans/policy-of.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { startPlan, whyNotStarted } from './approve-plan.ts';
import { conclude, decideEvaluated } from './decide-growth.ts';
import { whetherCounted } from './decide-waste.ts';
import type { VolumeQuestion } from './question.ts';
import { describeCrossing } from './question.ts';
import { answerAlone, askAbout } from './volume-questions.ts';

interface DecidedVolumes {
  /** The plans of the state, with those that start, are proposed or are replaced. */
  readonly plans: State['plans'];
  /** In the order of the cluster's volumes. */
  readonly conclusions: readonly GrowthConclusion[];
  readonly turns: LastTurns<GrowthConclusion>;
  /** Null unless a volume is due for a turn. */
  readonly wakeAt: number | null;
}

interface VolumeTask extends Task {
  readonly question: VolumeQuestion;
  /** Null if the rest of the cluster decides. */
  readonly alone: GrowthConclusion | null;
}

/** Decides about each volume of `cluster`, which is the view of `state`. At most `mostTurns` of them are planned. */
export function decideVolumes(state: State, cluster: Cluster, mostTurns?: number): DecidedVolumes {
  const tasks = tasksOf(state, cluster, cluster.volumes);
  const byUrgency = [...tasks.entries()].sort(([, a], [, b]) => rankOf(a.question) - rankOf(b.question));
  const costly = byUrgency
    .map(([, task]) => task)
    .filter(({ alone }) => alone === null || uncheckedProposal(state, alone) !== undefined);
  const turns = takeTurns(costly, state.volumeTurns, cluster.now, mostTurns);
  const conclusions = new Array<GrowthConclusion>(tasks.length);
  let current = state;
  for (const [at, task] of byUrgency) {
    const question = current === state ? task.question : { ...task.question, state: current };
    const conclusion = decideInTurn(task, question, cluster, turns) ?? repeatLast(task);
    conclusions[at] = conclusion;
    const records = adoptPlan(question, conclusion);
    if (records.length > 0) current = { ...current, plans: withRecords(current.plans, records) };
  }
  return { plans: current.plans, conclusions, ...turns.end() };
}

function tasksOf(state: State, cluster: Cluster, volumes: Cluster['volumes']): VolumeTask[] {
  const running = runningPlans(state).map(({ plan }) => plan.id);
  const online = membersAmong(cluster.servers).map(({ name }) => name);
  const common = [state.intent, state.declaration?.changedAt ?? null, running, online.join()];
  return volumes.map((volume) => taskOf(askAbout(state, cluster, volume, cluster.now), common));
}

function taskOf(question: VolumeQuestion, common: Task['inputs']): VolumeTask {
  const {
    state,
    volume: { volume },
    policy,
    crossings,
  } = question;
  const answer = answerAlone(question);
  const ended = plansFor(state, volume).length - openPlansFor(state, volume).length;
  return {
    key: volume.id,
    inputs: [common, policy, crossings, ended, answer === null],
    emergencyRank: crossings.emergencySince === null ? undefined : Number(policy.mode !== 'auto'),
    question,
    alone: answer && conclude(question, answer),
  };
}

/** Null if it is not the turn of the volume, or if more urgent ones must have theirs before its plan starts. */
function decideInTurn(
  task: VolumeTask,
  question: VolumeQuestion,
  cluster: Cluster,
  turns: Turns<GrowthConclusion>,
): GrowthConclusion | null {
  if (!turns.has(task)) return null;
  const planned = task.alone ?? decideEvaluated(question, cluster, false);
  const count = whetherCounted(question, planned);
  const decided = count === null ? planned : conclude(question, count);
  if (startsPlan(decided) && !turns.claimStart(task)) return null;
  const proposal = uncheckedProposal(question.state, decided);
  const whyProposalWaits = (proposal && whyNotStarted(question.state, cluster, proposal)) ?? undefined;
  const conclusion = whyProposalWaits === undefined ? decided : { ...decided, whyProposalWaits };
  turns.finish(task, conclusion, conclusion.wakeAt);
  return conclusion;
}

/** The open proposal of a volume whose decision has not checked it. */
function uncheckedProposal(
  { plans }: State,
  { decision: { kind, plan } }: GrowthConclusion,
): PlanRecord | undefined {
  const record = (kind === 'off' || kind === 'waiting') && plan !== null ? plans.get(plan) : undefined;
  return record?.status === 'proposed' ? record : undefined;
}

/** The conclusion about a volume between its turns. It changes no plan, and names none that has ended or was not saved. */
function repeatLast(task: VolumeTask): GrowthConclusion {
  const { question, alone } = task;
  const last = lastConclusion(task);
  if (alone !== null)
    return last === undefined ? alone : { ...alone, whyProposalWaits: last.whyProposalWaits };
  const sentence = `${describeCrossing(question)}; it is planned after other volumes`;
  const queued = conclude(question, { kind: 'waiting', sentence });
  const named = last?.decision.plan ?? null;
  const isValid = named === null || question.state.plans.get(named)?.status === 'proposed';
  if (last === undefined || !isValid) return queued;
  const { decision, limits, isRebalanceUseful, whyProposalWaits, wait, wakeAt } = last;
  return {
    ...queued,
    decision,
    limits,
    isRebalanceUseful,
    whyProposalWaits,
    ...(wait !== undefined && { wait }),
    wakeAt,
  };
}

/** Undefined before the first turn, and if it names an obstacle that may have ended since. */
function lastConclusion({ key, inputs, question }: VolumeTask): GrowthConclusion | undefined {
  const turn = question.state.volumeTurns?.get(key);
  if (turn?.result === undefined) return undefined;
  return whyHeldBack(turn.result) === undefined || isSameJson(turn.inputs, inputs) ? turn.result : undefined;
}

/**
 * Whether a declared `plan` lets the emergency of another volume go first: a declaration can need one plan for each of hundreds of volumes.
 * Plans for the pool do not, because they bring slots.
 */
export function yieldsToEmergency(state: State, cluster: Cluster, { goal }: Plan): boolean {
  const subject = volumeOf(goal);
  if (subject === null) return false;
  const volumes = cluster.volumes
    .filter(({ volume: { name } }) => name !== subject && state.emergencySince.has(name))
    .filter(({ volume: { name } }) => policyOf(state, name).mode === 'auto');
  const tasks = tasksOf(state, cluster, volumes).filter(({ alone }) => alone === null);
  const due = tasks.filter((task) => isDue(task, state.volumeTurns, cluster.now));
  // Too many to ask now: they get their turns first.
  if (due.length > turnsPerActivation) return true;
  return [...new Set([...due, ...tasks])]
    .slice(0, turnsPerActivation)
    .some(({ question }) => startsPlan(decideEvaluated(question, cluster, false)));
}

/** Emergencies first, then the fullest. Volumes in other modes than `auto` come last, and keep their order by name (placement/reservations.ts). */
function rankOf({ judged, policy, level, crossings }: VolumeQuestion): number {
  if (policy.mode !== 'auto' || level.kind !== 'below') return Number.MAX_SAFE_INTEGER;
  return leastFreePercent(judged, policy) + (crossings.emergencySince === null ? 100 : 0);
}

function startsPlan({ plan, isAuto }: GrowthConclusion): boolean {
  return plan !== null && isAuto;
}

/** The records that a conclusion changes: the plan that it starts or proposes, and the proposals that it replaces. */
function adoptPlan(question: VolumeQuestion, { plan, changed, isAuto }: GrowthConclusion): PlanRecord[] {
  const { state, volume, now } = question;
  if (plan === null && changed === null) return withdrawProposals(question);
  const others = openPlansFor(state, volume.volume).filter(
    (record) => record.status === 'proposed' && isReplaced(record, plan) && record.plan.id !== plan?.id,
  );
  if (plan === null) {
    return others
      .filter((record) => record.plan.goal.kind === 'grow')
      .map((record) => endPlan(record, `it is no longer valid: ${changed}`, now));
  }
  const replaced = others.map((record) =>
    endPlan(record, `replaced by ${plan.id}${changed === null ? '' : `: ${changed}`}`, now),
  );
  const known = state.plans.get(plan.id);
  const record = known ?? proposePlan(plan);
  if (isAuto) return [...replaced, startPlan(record, 'policy', now)];
  return known === undefined ? [...replaced, record] : replaced;
}

/** A growth replaces any other growth. A requested plan is not replaced by a plan of the other kind (growth or rebalance). */
function isReplaced({ plan: { goal }, askedBy }: PlanRecord, plan: Plan | null): boolean {
  const isForSpace = isGrowth(goal);
  if (!isForSpace && goal.kind !== 'rebalance') return false;
  return askedBy == null || (isForSpace && plan?.goal.kind !== 'rebalance');
}

/**
 * Withdraws the policy's own proposals for a volume that needs nothing. The goals do that only above the threshold, to which an old
 * subvolume never returns. The records of the proposals that end now.
 */
function withdrawProposals(question: VolumeQuestion): PlanRecord[] {
  const { state, policy, crossings, whyIncomplete, now } = question;
  const { volume, space } = question.volume;
  if (!isAtRest(question) || crossings.crossedSince !== null || whyIncomplete !== null || space === null)
    return [];
  const isNeedless = ({ plan: { goal } }: PlanRecord): boolean => {
    if (goal.kind === 'rebalance') return !goal.isLayoutOnly;
    if (!isGrowth(goal)) return false;
    // Without these margins, a volume at a threshold would get a new proposal again and again.
    return (
      hasTarget(space, policy) &&
      lastsForLeadTime(space, policy, 2 * (fillRateOf(question) ?? 0), directoryMsOf(question))
    );
  };
  return openPlansFor(state, volume)
    .filter((record) => record.status === 'proposed' && record.askedBy == null && isNeedless(record))
    .map((record) =>
      endPlan(record, `${volume.name} and the files of each subvolume have room to grow`, now),
    );
}
