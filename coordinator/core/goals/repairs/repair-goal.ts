// The goal of all repairs. It turns the draft of a row of repair-table.ts into a plan, and drafts again to tell whether a plan still holds.
import { isSameJson } from '../../../../shared/lib/same-json.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { type GoalOf, repairsFinding } from '../../../../shared/model/plan/goal.ts';
import { hasOwnLane } from '../../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { withRecords } from '../../cluster/plan-index.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { ongoing } from '../../execution/concurrent-plans.ts';
import { bringsBack } from '../../execution/pause-plan.ts';
import { whyStepsAwaitUpgrade } from '../../execution/release-hold.ts';
import { ruleOf } from '../../execution/step-rules.ts';
import { closedPoolGates, describeMaintenance } from '../../gates/pool-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../../plans/answer-preview.ts';
import { checkSteps } from '../../plans/checks/check-steps.ts';
import type { Violation } from '../../plans/checks/violation.ts';
import type { GoalRule, PlanFor, Preview, RecordFor } from '../../plans/goal-rule.ts';
import { type PolicyOf, policiesOf } from '../../plans/policy-of.ts';
import { assessSteps } from '../../plans/risks/step-hazards.ts';
import { completeProposal, runningPlans } from '../../plans/stored-plans.ts';
import { writePlan } from '../../plans/write-plan.ts';
import { describeAbsence, findCause, whyNeedless } from './find-cause.ts';
import type { Draft, Repair, RepairContext } from './repair.ts';
import { repairOf, repairTable } from './repair-table.ts';

export const repairGoal: GoalRule<'repair'> = {
  preview(state, cluster, { code, subject, choices }) {
    const finding = findCause(state, { code, subject });
    if (finding === undefined) {
      const others = (state.findings ?? []).flatMap((each) => (each.code === code ? each.subject : []));
      const hint = others.length === 0 ? '' : `, only of ${listed(others)}`;
      return { notFound: `there is no finding ${code} of ${subject}${hint}` };
    }
    return previewRepair({ state, cluster, finding, choices });
  },
  whyNotNow: (state, cluster, record) => judgeCause(state, cluster, record)?.sentence ?? null,
  check: checkRepair,
  whyObsolete: whyNeedless,
};

export function previewRepair(context: RepairContext): Preview {
  const { finding } = context;
  const what = `${finding.code} of ${finding.subject} cannot be repaired`;
  const repair = repairOf(finding);
  if (repair === undefined)
    return answerWithoutPlan({ kind: 'blocked', what, reasons: [whyManual(finding)] });
  const draft = repair.draft(context);
  // A running plan has taken the places that another draft needs.
  const running = runningPlans(context.state).find(({ plan }) => repairsFinding(plan.goal, finding));
  if ('refusal' in draft && running !== undefined)
    return answerWithoutPlan({
      kind: 'blocked',
      what,
      reasons: [`${running.plan.id} is already repairing it`],
    });
  const preview =
    'refusal' in draft
      ? answerWithoutPlan({ ...draft, kind: 'blocked', what, reasons: [draft.refusal] })
      : answerWithDraft(repair, draft, context);
  const choices = (repair.choices ?? []).map((name) => ({ name, offers: [...(draft.offers?.[name] ?? [])] }));
  return { ...preview, guidance: { details: [...(draft.details ?? [])], choices } };
}

function whyManual({ remedy }: Finding): string {
  return `Mortar has no repair for this case. ${remedy}`;
}

function answerWithDraft(repair: Repair, draft: Draft, context: RepairContext): Preview {
  const { state, cluster, finding, choices } = context;
  const { code, subject, sentence } = finding;
  const volumes = volumesIn(draft, cluster).map(({ volume }) => ({
    volume: volume.name,
    volumeId: volume.id,
  }));
  const passesPlans = repair.passesPlans === true;
  const goal: GoalOf<'repair'> = { kind: 'repair', code, subject, choices, volumes, passesPlans };
  const notes = { ...draft, reasons: [sentence, ...(draft.reasons ?? [])] };
  const plan = completeProposal(state, cluster, goal, (open) => holds(open, repair, draft, context)) ?? {
    ...writePlan(state, cluster, goal, draft.steps, notes),
    ...(draft.details && { details: [...draft.details] }),
  };
  const hazards = assessSteps(plan.steps, { state, cluster });
  const obstacles = [...hazards.refusals(), ...obstaclesOf(repair, draft, context), ...hazards.waits()];
  return answerWithPlan(
    plan,
    `${code} of ${subject} can be repaired`,
    `${code} of ${subject} cannot be repaired now`,
    [...new Set(obstacles)],
    checkRepair(plan, cluster, policiesOf(state)),
  );
}

/** Why a plan must not begin. `isFinal` if it no longer fits its finding. */
interface Objection {
  readonly sentence: string;
  readonly isFinal: boolean;
}

/** Checks the cause of a plan that has not begun, for its approval and its first order; null if it may begin. */
export function judgeCause(current: State, cluster: Cluster, record: RecordFor<'repair'>): Objection | null {
  const { plan } = record;
  const finding = findCause(current, plan.goal);
  if (finding === undefined) return { sentence: describeAbsence(plan.goal), isFinal: false };
  const repair = repairOf(finding);
  if (repair === undefined) return { sentence: whyManual(finding), isFinal: false };
  // Otherwise the plan would be in its own way.
  const proposal = record.status === 'proposed' ? record : { ...record, status: 'proposed' as const };
  const state = { ...current, plans: withRecords(current.plans, [proposal]) };
  const context = {
    state,
    cluster,
    finding,
    choices: plan.goal.choices,
    isUnasked: record.approvedBy === 'policy',
  };
  const draft = repair.draft(context);
  if ('refusal' in draft) return { sentence: draft.refusal, isFinal: draft.isFinal === true };
  const [obstacle] = obstaclesOf(repair, draft, context);
  if (obstacle !== undefined) return { sentence: obstacle, isFinal: false };
  if (holds(plan, repair, draft, context)) return null;
  const doubt = repair.whyUnsure?.(plan, cluster) ?? null;
  if (doubt !== null) return { sentence: doubt, isFinal: false };
  return {
    sentence: 'the fault has changed since the plan was created: run mortar repair again',
    isFinal: true,
  };
}

function holds(plan: PlanFor<'repair'>, repair: Repair, draft: Draft, context: RepairContext): boolean {
  return isSameJson(plan.steps, draft.steps) || repair.holds?.(plan, context) === true;
}

/** Of the usual gates, only those of the first step are asked, because the fault itself closes some. */
function obstaclesOf(
  repair: Repair,
  draft: Draft,
  { state, cluster, finding, isUnasked }: RepairContext,
): string[] {
  const { intent } = state;
  const volumes = repair.passesPlans ? [] : volumesIn(draft, cluster);
  const scopes = repair.passesPlans || volumes.length > 0 ? volumes : [null];
  const running = new Set([
    ...runningPlans(state).filter(({ plan }) => repairsFinding(plan.goal, finding)),
    ...scopes.flatMap((volume) => ongoing(state, cluster, volume).running),
  ]);
  const question = { cluster, members: [], names: [], intent, running: [...running] };
  return [
    ...closedPoolGates(question, ['not-frozen', 'no-plan-running']),
    ...(intent.maintenance === undefined ||
    draft.steps.every(hasOwnLane) ||
    (!isUnasked && bringsBack(intent.maintenance, finding, draft.steps))
      ? []
      : [describeMaintenance(intent.maintenance)]),
    ...[whyStepsAwaitUpgrade(cluster, draft.steps) ?? []].flat(),
    ...(draft.obstacles ?? []),
    ...draft.steps.slice(0, 1).flatMap((step) => ruleOf(step).whyNotYet(step, cluster) ?? []),
  ];
}

function volumesIn({ steps, volumes = [] }: Draft, cluster: Cluster): ClusterVolume[] {
  const ids = steps.flatMap((step) => ('volumeId' in step ? (step.volumeId ?? []) : []));
  return [...new Set([...volumes, ...ids.flatMap((id) => volumeById(cluster, id) ?? [])])];
}

function checkRepair(plan: PlanFor<'repair'>, cluster: Cluster, policyOf: PolicyOf): Violation[] {
  const repair = repairTable[plan.goal.code];
  return [...checkSteps(plan, cluster, repair?.steps), ...(repair?.check?.(plan, cluster, policyOf) ?? [])];
}
