// Files are moved at the speed set by the policy, or by the operator who requested the rebalance. A plan uses the setting at the time of
// its approval, and the volume must have it when the move starts. The setting remains after the plan, and a plan is only done if it does.
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { LawMaker } from './law.ts';

const option = 'cluster.rebal-throttle';

export const keepsThrottles: LawMaker = ({ plans, truth }) => {
  const policies = new Map<string, Policy>();
  const started = new Set<string>();
  return {
    number: 'throttle',
    name: 'files are moved as fast as the policy says',
    judge(happening) {
      if (happening.kind === 'restored') {
        policies.clear();
        for (const [volume, policy] of happening.intents.policies) policies.set(volume, policy);
      }
      if (happening.kind === 'saved') {
        for (const { volume, policy } of happening.change.policies) {
          if (policy === null) policies.delete(volume);
          else policies.set(volume, policy);
        }
        return happening.change.plans.map(judgeStart).find((sentence) => sentence !== null) ?? null;
      }
      if (happening.kind !== 'begun') return null;
      const { order, server } = happening;
      const record = plans.get(order.plan);
      if (record === undefined || order.step.kind !== 'rebalance') return null;
      const wanted = throttleBefore(stepsOf(record), order.stepIndex);
      if (wanted === null) return null;
      const { volume: name, volumeId } = order.step;
      const volume = truth.volumesOf(server).find(({ id }) => id === volumeId);
      const is = volume?.options.get(option) ?? 'none';
      return is === wanted ? null : `${order.id} moves files of ${name} by ${is}, and is to by ${wanted}`;
    },
  };

  function judgeStart({ plan, startedAt }: PlanRecord): string | null {
    if (startedAt === null || started.has(plan.id)) return null;
    started.add(plan.id);
    for (const [index, step] of plan.steps.entries()) {
      if (step.kind !== 'rebalance') continue;
      const asked = plan.goal.kind === 'rebalance' ? plan.goal.throttle : null;
      const wanted = asked ?? policies.get(step.volume)?.longWork.throttle ?? null;
      const planned = throttleBefore(plan.steps, index);
      if (planned !== wanted) return `${plan.id} moves files by ${planned}, and its policy says ${wanted}`;
    }
    return null;
  }
};

/** The steps of one rebalance share a throttle. */
function throttleBefore(steps: readonly Step[], index: number): string | null {
  const before = steps
    .slice(0, index)
    .findLast(({ kind }) => kind !== 'rebalance' && kind !== 'remove-brick-start');
  return before?.kind === 'set-throttle' ? before.throttle : null;
}
