// Handles API requests about plans: preview, propose, approve, pause, resume and cancel. Each change is saved before it is acknowledged.

import { type ErrorCode, MortarError } from '../../shared/lib/errors.ts';
import type { PlanId } from '../../shared/model/names.ts';
import { type PlanRequest, volumeOf } from '../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import { approvePlan } from '../core/decisions/approve-plan.ts';
import { cancelPlan } from '../core/execution/cancel-plan.ts';
import { pausePlan, resumePlan } from '../core/execution/pause-plan.ts';
import { previewRequest } from '../core/goals/goal-rules.ts';
import type { PlanChange } from '../core/plans/change-plan.ts';
import type { Preview } from '../core/plans/goal-rule.ts';
import { proposePlan } from '../core/plans/propose-plan.ts';
import { whyTooManyProposals } from '../core/plans/stored-plans.ts';
import type { JournalEntry } from '../store/store.ts';
import { describeStop } from './journal-entries.ts';
import type { RequestEdges } from './request-edges.ts';

/** The updated record, or one sentence for each reason of a refusal. */
export type PlanAnswer =
  | { readonly kind: 'accepted'; readonly record: PlanRecord }
  | { readonly kind: 'refused'; readonly code: ErrorCode; readonly reasons: readonly string[] };

export function createPlanRequests({ live, clock, commit }: RequestEdges) {
  function save(record: PlanRecord, event: JournalEntry['event'], message: string): PlanAnswer {
    const { id, goal } = record.plan;
    const entry: JournalEntry = { at: clock.now(), plan: id, volume: volumeOf(goal), event, message };
    commit({ plans: [record], journal: [entry] });
    return { kind: 'accepted', record };
  }

  function answer(change: PlanChange, event: JournalEntry['event'], message: string): PlanAnswer {
    if (!change.ok) return { kind: 'refused', code: change.code, reasons: [change.sentence] };
    return save(change.record, event, message);
  }

  return {
    /** Approves a proposed plan if `hash` matches, so the plan that runs is the one that was previewed. */
    approve(plan: PlanId, hash: string, who: string): PlanAnswer {
      const change = approvePlan(live.view(), { id: plan, hash, who }, clock.now());
      return answer(change, 'approved', `approved by ${who}`);
    },
    /** Cancels a proposed plan, or a running one unless a change is half done. */
    cancel(plan: PlanId, who: string): PlanAnswer {
      const change = cancelPlan(live.view(), plan, who, clock.now());
      return change.ok && change.record.status === 'stopping'
        ? save(change.record, 'plan-stopping', describeStop(change.record))
        : answer(change, 'plan-ended', `cancelled by ${who}`);
    },
    /** The current order ends, and no further ones are given. */
    pause: (plan: PlanId, who: string): PlanAnswer =>
      answer(pausePlan(live.view(), plan, who), 'plan-paused', `paused by ${who}`),
    resume: (plan: PlanId, who: string): PlanAnswer =>
      answer(resumePlan(live.view(), plan), 'plan-resumed', `resumed by ${who}`),
    /** Changes nothing. Throws MortarError('not-found') for an unknown volume, brick or server. */
    preview(request: PlanRequest): Preview {
      const found = previewRequest(live.view(), request, clock.now());
      if ('notFound' in found) throw new MortarError('not-found', found.notFound);
      return found;
    },
    /** Stores the plan of a current preview for approval. Without a plan it is refused with the reasons of the decision. */
    propose({ decision, plan }: Preview, who: string): PlanAnswer {
      if (plan === null || decision.kind !== 'proposed') {
        return { kind: 'refused', code: 'conflict', reasons: [decision.sentence, ...decision.reasons] };
      }
      const known = live.view().plans.get(plan.id);
      // A plan that only the policy had proposed is from now on kept as the operator's request.
      if (known?.askedBy == null && known?.status === 'proposed') {
        return save({ ...known, askedBy: who }, 'plan-written', `requested by ${who}`);
      }
      if (known !== undefined) return { kind: 'accepted', record: known };
      const tooMany = whyTooManyProposals(live.view(), plan);
      if (tooMany !== null) return { kind: 'refused', code: 'conflict', reasons: [tooMany] };
      return save(proposePlan(plan, who), 'plan-written', `requested by ${who}. ${plan.reasons.join('; ')}`);
    },
  };
}
