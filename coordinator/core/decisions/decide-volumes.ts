// Decides about the space of all volumes, and adopts the plans. A pool makes one change at a time and may have too few slots for all, so the
// most urgent volume is decided first.

import type { VolumeId } from '../../../shared/model/names.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { GrowthConclusion, StandingDecision } from '../cluster/conclusion.ts';
import { openPlansFor, withRecords } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { endPlan } from '../execution/cancel-plan.ts';
import { leastFreePercent } from '../growth/level.ts';
import { policyOf } from '../plans/policy-of.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { startPlan } from './approve-plan.ts';
import { decideGrowth } from './decide-growth.ts';
import type { VolumeQuestion } from './question.ts';
import { decideUnlessStanding, stillStanding } from './standing-decision.ts';
import { askAbout } from './volume-questions.ts';
import { withdrawProposals } from './withdraw-proposals.ts';

interface DecidedVolumes {
  /** The plans of the state, with those that start, are proposed or are replaced. */
  readonly plans: State['plans'];
  /** In the order of the cluster's volumes. */
  readonly conclusions: readonly GrowthConclusion[];
  readonly standingDecisions: ReadonlyMap<VolumeId, StandingDecision>;
}

/** Decides about each volume of `cluster`, which is the view of `state`. */
export function decideVolumes(state: State, cluster: Cluster): DecidedVolumes {
  const { now, volumes } = cluster;
  const questions = volumes.map((volume) => askAbout(state, cluster, volume, now));
  const earlier = stillStanding(state, now);
  const standingDecisions = new Map<VolumeId, StandingDecision>();
  const conclusions = new Array<GrowthConclusion>(volumes.length);
  let current = state;
  let isAnySkipped = false;
  for (const [at, asked] of [...questions.entries()].sort(([, a], [, b]) => rankOf(a) - rankOf(b))) {
    const { id } = asked.volume.volume;
    const question = current === state ? asked : { ...asked, state: current };
    const { conclusion, standing } = decideUnlessStanding(question, cluster, earlier.get(id));
    // The obstacle of a more urgent volume may have ended too.
    if (isAnySkipped && startsPlan(conclusion))
      return decideVolumes({ ...state, standingDecisions: new Map() }, cluster);
    if (standing !== undefined) {
      standingDecisions.set(id, standing);
      isAnySkipped ||= standing === earlier.get(id);
    }
    conclusions[at] = conclusion;
    const records = adoptPlan(question, conclusion);
    if (records.length > 0) current = { ...current, plans: withRecords(current.plans, records) };
  }
  return { plans: current.plans, conclusions, standingDecisions };
}

/**
 * Whether a declared `plan` lets the emergency of another volume go first: a declaration can need one plan for each of hundreds of volumes.
 * Plans for the pool do not, because they bring slots.
 */
export function yieldsToEmergency(state: State, cluster: Cluster, { goal }: Plan): boolean {
  const subject = volumeOf(goal);
  if (subject === null) return false;
  return cluster.volumes
    .filter(({ volume: { name } }) => name !== subject && state.emergencySince.has(name))
    .filter(({ volume: { name } }) => policyOf(state, name).mode === 'auto')
    .some((volume) => startsPlan(decideGrowth(state, cluster, volume, false)));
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
  const isForSpace = goal.kind === 'grow' || goal.kind === 'add-disks';
  if (!isForSpace && goal.kind !== 'rebalance') return false;
  return askedBy == null || (isForSpace && plan?.goal.kind !== 'rebalance');
}
