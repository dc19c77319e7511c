// Approves a proposed plan. The approval names the hash of the plan that the operator saw, and the plan must still match what would be
// written now. Otherwise the answer says what has changed, and the newer plan must be reviewed first.

import type { PlanId } from '../../../shared/model/names.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { endPlan } from '../execution/cancel-plan.ts';
import { isUnseen } from '../execution/protect-clients.ts';
import { whyStepsAwaitUpgrade } from '../execution/release-hold.ts';
import { goalRuleOf, whyObsolete } from '../goals/goal-rules.ts';
import { changePlan, type PlanChange } from '../plans/change-plan.ts';
import { describeViolation, type Violation } from '../plans/checks/violation.ts';
import { type PolicyOf, policiesOf } from '../plans/policy-of.ts';
import { findRisks } from '../plans/risks/find-risks.ts';
import { whyStakesChanged } from '../plans/risks/find-stakes.ts';
import { assessSteps } from '../plans/risks/step-hazards.ts';
import { viewCluster } from '../view/view-cluster.ts';

/** Approves the plan `id` for `who`, who saw it with `hash`; `now` is in ms since 1970. `cluster` is the view of `state`. */
export function approvePlan(
  state: State,
  { id, hash, who }: { id: PlanId; hash: string; who: string },
  now: number,
  cluster: Cluster = viewCluster(state, now),
): PlanChange {
  return changePlan(state, id, (record) => {
    if (record.status !== 'proposed') return `is ${record.status}, not pending approval`;
    if (record.plan.hash !== hash) return `has the hash ${record.plan.hash}, and ${hash} was approved`;
    const why = whyNotStarted(state, cluster, record);
    if (why !== null) return `cannot be carried out: ${why}`;
    const risks = findRisks(record.plan.steps, cluster, state).filter((risk) => !isUnseen(risk, record.plan));
    return startPlan({ ...record, plan: { ...record.plan, risks } }, who, now);
  });
}

/** Why the proposal `record` cannot start now, in one sentence; null if it can. `cluster` is the view of `state`. */
export function whyNotStarted(state: State, cluster: Cluster, record: PlanRecord): string | null {
  const [violation] = checkPlan(record.plan, cluster, policiesOf(state));
  const hazards = assessSteps(record.plan.steps, { state, cluster });
  return (
    hazards.refusals()[0] ??
    whyStepsAwaitUpgrade(cluster, record.plan.steps) ??
    goalRuleOf(record.plan.goal).whyNotNow(state, cluster, record) ??
    (violation && describeViolation(violation)) ??
    hazards.waits()[0] ??
    whyStakesChanged(record.plan, cluster, state)
  );
}

/** The record of a plan that `who` approves at `now`. */
export function startPlan(record: PlanRecord, who: string, now: number): PlanRecord {
  return { ...record, status: 'running', approvedBy: who, startedAt: now };
}

/**
 * Every violation of a law by `plan` in `cluster` under the policies; empty if it may run. Each goal has its own check, which shares no code
 * with the planner. The goal's `whyNotNow` checks what depends on other plans or on history (law 2, growths per day).
 */
export function checkPlan(plan: Plan, cluster: Cluster, policyOf: PolicyOf): Violation[] {
  return goalRuleOf(plan.goal).check(plan, cluster, policyOf);
}

/**
 * Ends proposals at `now` that can never run: the volume is gone, its bricks have changed, or a newer proposal has replaced them. All others
 * wait for as long as necessary. Call this only while a server that knows the volumes is online.
 */
export function endObsoleteProposals(state: State, cluster: Cluster, now: number): PlanRecord[] {
  return openPlans(state).flatMap((record) => {
    const why = record.status === 'proposed' ? whyObsolete(state, cluster, record.plan) : null;
    return why === null ? [] : [endPlan(record, why, now)];
  });
}
