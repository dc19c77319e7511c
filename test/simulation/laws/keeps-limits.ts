// The limits of a policy are kept: no automatic plan makes a volume larger than allowed, or starts more often per day than allowed.
import { dayMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { isByHand } from '../add-by-hand.ts';
import type { LawMaker } from './law.ts';

export const keepsLimits: LawMaker = ({ plans, truth, scenario }) => {
  const policies = new Map<string, Policy>();
  const started = new Set<string>();
  return {
    number: 'limits',
    name: 'no growth passes the limits of its policy',
    judge(happening) {
      if (happening.kind === 'restored') {
        policies.clear();
        for (const [volume, policy] of happening.intents.policies) policies.set(volume, policy);
      }
      if (happening.kind !== 'saved') return null;
      for (const { volume, policy } of happening.change.policies) {
        if (policy === null) policies.delete(volume);
        else policies.set(volume, policy);
      }
      for (const record of happening.change.plans) {
        const sentence =
          started.has(record.plan.id) || record.status !== 'running' ? null : judgeStart(record);
        if (sentence !== null) return sentence;
      }
      return null;
    },
  };

  function judgeStart({ plan, approvedBy, startedAt }: PlanRecord): string | null {
    started.add(plan.id);
    const { goal } = plan;
    if (goal.kind !== 'grow') return null;
    const limits = policies.get(goal.volume)?.limits;
    const added = plan.steps.flatMap((step) => (step.kind === 'add-brick' ? step.bricks : [])).length;
    if (limits === undefined || added === 0) return null;
    const bricks = Math.max(
      ...scenario.servers.map(
        ({ name }) =>
          truth
            .volumesOf(name)
            .find(({ id }) => id === goal.volumeId)
            // Mortar may not know yet which bricks an operator has just added.
            ?.bricks.filter((brick) => !isByHand(brick)).length ?? 0,
      ),
    );
    if (limits.maxBricks !== null && bricks + added > limits.maxBricks) {
      return `${plan.id} makes ${bricks + added} bricks of ${bricks}, and ${limits.maxBricks} are allowed`;
    }
    const starts = [...plans.values()].filter(
      (record) =>
        record.plan.goal.kind === 'grow' &&
        record.plan.goal.volumeId === goal.volumeId &&
        started.has(record.plan.id) &&
        record.status !== 'cancelled' &&
        // Uses the coordinator's dates, whose clock may jump to another day.
        Math.abs((record.startedAt ?? 0) - (startedAt ?? 0)) < dayMs,
    );
    const most = limits.maxGrowthsPerDay;
    return approvedBy === 'policy' && most !== null && starts.length > most
      ? `${plan.id} is growth number ${starts.length} of a day, and ${most} are allowed`
      : null;
  }
};
