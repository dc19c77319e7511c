// Cancels a plan, unless a change that would leave its volume half-done is in flight. New directories and added bricks stay: later plans
// avoid the directories, and only the layout of old directories may lack the bricks. Long work is stopped first, and orders in flight are
// withdrawn.
import type { PlanId } from '../../../shared/model/names.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';
import { changePlan, type PlanChange } from '../plans/change-plan.ts';
import { mayRunUntil } from './latest-possible-end.ts';
import { stepRules } from './step-rules.ts';
import { beginStop, stepsToStop } from './stop-plan.ts';

/** Cancels the plan `id` for `who`; `now` is in ms since 1970. */
export function cancelPlan(state: State, id: PlanId, who: string, now: number): PlanChange {
  return changePlan(state, id, (record) => {
    if (record.status !== 'proposed' && !isUnderWay(record.status))
      return `has ended already: it is ${record.status}`;
    const why = whyNotNow(state, record);
    if (why !== null) return `cannot be cancelled now: ${why}`;
    const message = `cancelled by ${who}`;
    const steps = stepsToStop(record);
    const cancelled = { ...record, cancelledBy: who };
    if (steps.length > 0 || mayRunUntil(state, record.steps, now) !== null) {
      return beginStop(cancelled, steps, { ends: 'cancelled', message, beganAt: now });
    }
    return endPlan(cancelled, message, now);
  });
}

export function endPlan(record: PlanRecord, message: string, now: number): PlanRecord {
  return { ...record, status: 'cancelled', endedAt: now, message };
}

function whyNotNow({ outcomes }: State, { plan, status, steps }: PlanRecord): string | null {
  if (status === 'stopping') return 'it is being stopped already';
  const binding = plan.steps.find(({ kind }, index) => {
    const progress = steps[index];
    const outcome = outcomes.get(progress?.orderId ?? '')?.kind;
    const hasChangedNothing = outcome === 'busy' || outcome === 'refused';
    return progress?.status === 'ordered' && !hasChangedNothing && !stepRules[kind].isWholeAtAnyTime;
  });
  return binding === undefined
    ? null
    : `${binding.kind} was ordered and may be half done; try again when it has ended`;
}
