// Completes a growth whose rebalance has failed. The next rebalance can be days away, or need a repair first. Without a new layout, the
// directories that it has not reached keep filling the old bricks until then.
import { isAllowedBy } from '../chores/stops.ts';
import { planRebalance } from '../goals/plan-rebalance.ts';
import { checkRebalance } from '../goals/rebalance-goal.ts';
import { growthWithoutLayout } from '../growth/past-rebalances.ts';
import { assess } from '../hazards/assess.ts';
import { describeViolation } from '../plans/checks/violation.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { type Answer, blocked, describeCrossing, type Question } from './question.ts';

/** Why a new layout would give the volume space, in one sentence; null if it would not. */
export function whyLayoutIncomplete({ state, volume, policy }: VolumeFacts): string | null {
  // If the newest bricks are full too, the volume needs a growth, which fixes the layout as well.
  if ((volume.subvolumes.at(-1)?.freePercent ?? 0) <= policy.level.freePercent) return null;
  const growth = growthWithoutLayout(state, volume.volume);
  return growth === undefined
    ? null
    : `the rebalance of ${growth.plan.id} has failed, so some directories may not use the new bricks`;
}

/** The decision to fix the layout of a volume that needs space; null if no growth has left it incomplete, or a hazard prevents it. */
export function whetherLayoutFixed(question: Question): Answer | null {
  const { state, volume, policy } = question;
  const why = whyLayoutIncomplete(question);
  if (why === null || assess(question).obstacles(['layout']).length > 0) return null;
  const { name, id } = volume.volume;
  const goal = { kind: 'rebalance', volume: name, volumeId: id, isLayoutOnly: true, throttle: null } as const;
  const crossing = describeCrossing(question);
  const plan = proposedBefore(state, planRebalance(question, goal, [crossing, why]));
  const [violation] = checkRebalance(plan, question).map(describeViolation);
  if (violation !== undefined) return blocked(question, 'its layout cannot be fixed', [violation]);
  const isAuto = isAllowedBy('expand', policy);
  return {
    kind: isAuto ? 'changing' : 'proposed',
    sentence: isAuto
      ? `${crossing}: ${plan.id} fixes its layout`
      : `${crossing}; the plan to fix its layout is pending approval: ${plan.id}`,
    reasons: plan.reasons,
    plan,
  };
}
