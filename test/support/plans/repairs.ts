// Previews and starts repairs in the core.
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { approvePlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import type { FindingCode } from '../../../shared/model/findings/finding.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { RepairChoices } from '../../../shared/model/plan/repair.ts';
import { morning } from '../clusters/cluster-builder.ts';

/** `state` as the loop has it after an activation. */
export function withFindings(state: State, now = morning): State {
  return { ...state, findings: reconcile(state, now).findings };
}

/** Throws if there is no such finding. */
export function previewRepair(
  state: State,
  code: FindingCode,
  subject: string,
  choices: RepairChoices = {},
  now = morning,
): Preview {
  const found = previewRequest(withFindings(state, now), { kind: 'repair', code, subject, choices }, now);
  if ('notFound' in found) throw new Error(found.notFound);
  return found;
}

/** The running plan of `preview`. Throws if it has none, or if it cannot be approved in `state`. */
export function approveRepair(state: State, { plan, decision }: Preview, now = morning): PlanRecord {
  if (plan === null) throw new Error(decision.sentence);
  const plans = new Map(state.plans).set(plan.id, proposePlan(plan, 'operator'));
  const change = approvePlan({ ...withFindings(state, now), plans }, { ...plan, who: 'operator' }, now);
  if (!change.ok) throw new Error(change.sentence);
  return change.record;
}
