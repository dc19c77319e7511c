// Maintenance windows are kept: outside of them no automatic expansion starts, and no long work starts for any plan, unless its policy
// allows it. Policies with an emergency threshold are not judged, because long work does not wait in an emergency. Times are those of the
// coordinator's clock, which may be wrong, and of the order. The window is calculated here independently of Mortar.
import type { Order } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { MaintenanceWindow } from '../../../shared/model/policy/window.ts';
import type { LawMaker } from './law.ts';

const longWork: readonly StepKind[] = ['fix-layout', 'rebalance', 'remove-brick-start'];

export const keepsWindows: LawMaker = ({ plans: records }) => {
  const policies = new Map<string, Policy>();
  const started = new Set<string>();
  return {
    number: 'window',
    name: 'nothing begins outside of its maintenance window',
    judge(happening) {
      if (happening.kind === 'restored') {
        policies.clear();
        for (const [volume, policy] of happening.intents.policies) policies.set(volume, policy);
      }
      if (happening.kind !== 'saved') return null;
      const { policies: changed, plans, orders } = happening.change;
      for (const { volume, policy } of changed) {
        if (policy === null) policies.delete(volume);
        else policies.set(volume, policy);
      }
      for (const record of plans) {
        const sentence = judgeStart(record);
        if (sentence !== null) return sentence;
      }
      return orders.map(judgeOrder).find((sentence) => sentence !== null) ?? null;
    },
  };

  function judgeStart({ plan, startedAt, approvedBy }: PlanRecord): string | null {
    if (startedAt === null || started.has(plan.id)) return null;
    started.add(plan.id);
    if (approvedBy !== 'policy' || (plan.goal.kind !== 'grow' && plan.goal.kind !== 'rebalance')) return null;
    const window = policies.get(plan.goal.volume)?.window ?? null;
    return window === null || isOpen(window, startedAt)
      ? null
      : `${plan.id} starts automatically at ${new Date(startedAt).toISOString()}, outside of ${inWords(window)}`;
  }

  function judgeOrder({ id, plan, stepIndex, step, issuedAt }: Order): string | null {
    // Moves that were interrupted continue at any time, as they would have without the interruption.
    if (step.kind === 'rebalance' && (records.get(plan)?.steps[stepIndex]?.reminders ?? 0) > 0) return null;
    // The removal has begun with its mark.
    if (step.kind === 'rebalance' && step.isEmptying) return null;
    if (!(longWork.includes(step.kind) || 'fixesLayout' in step) || !('volume' in step)) return null;
    const policy = policies.get(step.volume);
    if (policy?.window == null || policy.longWork.outsideWindow === 'start') return null;
    if (policy.emergency.freePercent > 0 || isOpen(policy.window, issuedAt)) return null;
    return `${id} begins a ${step.kind} at ${new Date(issuedAt).toISOString()}, outside of ${inWords(policy.window)}`;
  }
};

/** Whether `time` is in the window that started on that day or on the day before. */
function isOpen({ days, from, to }: MaintenanceWindow, time: number): boolean {
  const now = new Date(time).toISOString().slice(11, 16);
  const begins = (daysAgo: number) => {
    const day = new Date(time - daysAgo * 86_400_000).toUTCString().slice(0, 3).toLowerCase();
    return days.some((each) => each === day);
  };
  if (from < to) return begins(0) && from <= now && now < to;
  return (begins(0) && from <= now) || (begins(1) && now < to);
}

function inWords({ days, from, to }: MaintenanceWindow): string {
  return `its window, ${days.join(' ')} from ${from} to ${to}`;
}
