// Balances a volume whose subvolumes are unequally full, for example after a growth. Either its files are spread over all of them, or only
// the layout is fixed, so new files go where there is space.

import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Subvolume, volumeById } from '../cluster/cluster.ts';
import { closedRebalanceGates } from '../gates/rebalance-gates.ts';
import { areInodesEven, describeFill, isEven, spreadEvenly } from '../gates/spread-evenly.ts';
import { closedLayoutGates } from '../gates/volume-gates.ts';
import { assess } from '../hazards/assess.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkMove, checkThrottle, withoutOptionOff, withoutThrottle } from '../plans/checks/check-move.ts';
import { checkSpace } from '../plans/checks/check-space.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import type { VolumeContext, VolumeInCluster } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { planRebalance } from './plan-rebalance.ts';
import { checkOfVolume, gateInputOf, obstacleOfVolume, previewOfVolume } from './rule-parts.ts';

export const rebalanceGoal: GoalRule<'rebalance'> = {
  preview: previewOfVolume((context, { volume: name, isLayoutOnly, throttle }) => {
    const { volume, subvolumes } = context.volume;
    const goal = { kind: 'rebalance', volume: name, volumeId: volume.id, isLayoutOnly, throttle } as const;
    const mustNot = `${name} cannot be rebalanced now`;
    const { never, notYet } = gatesNow(context, goal);
    if (never.length > 0) {
      return answerWithoutPlan({ volume: name, kind: 'blocked', what: mustNot, reasons: never });
    }
    const fill = isLayoutOnly ? null : describeEvenFill(subvolumes);
    if (fill !== null) {
      return answerWithoutPlan({
        volume: name,
        kind: 'nothing-to-do',
        what: `${name} is balanced`,
        reasons: [fill],
      });
    }
    const fresh = planRebalance(context, goal);
    const { id, writtenAt } = proposedBefore(context.state, fresh);
    // The fill changes while a proposal waits, so the preview shows the current one.
    const plan = { ...fresh, id, writtenAt };
    const may = isLayoutOnly ? `the layout of ${name} can be fixed` : `${name} can be rebalanced`;
    return answerWithPlan(plan, may, mustNot, notYet, checkRebalance(plan, context));
  }),

  whyNotNow: obstacleOfVolume((context, { plan }) => {
    const { never, notYet } = gatesNow(context, plan.goal);
    return never[0] ?? notYet[0];
  }),

  check: checkOfVolume(checkRebalance),

  // A manual rebalance or deleted files may have made the plan unnecessary.
  whyObsolete(_, cluster, { goal }) {
    const volume = volumeById(cluster, goal.volumeId);
    const fill = volume === undefined || goal.isLayoutOnly ? null : describeEvenFill(volume.subvolumes);
    return fill && `${goal.volume} is balanced by now: ${fill}`;
  },
};

/** How full the subvolumes are, if they are even in space and in inodes; else null. */
function describeEvenFill(subvolumes: readonly Subvolume[]): string | null {
  const spread = spreadEvenly(subvolumes);
  return spread !== null && isEven(spread) && areInodesEven(subvolumes) ? describeFill(spread) : null;
}

/** The obstacles that do not go away by waiting, and the others. */
function gatesNow(
  context: VolumeContext,
  { isLayoutOnly }: GoalOf<'rebalance'>,
): Record<'never' | 'notYet', string[]> {
  const input = gateInputOf(context, true);
  const hazards = assess(context);
  const operation = isLayoutOnly ? 'layout' : 'move';
  return {
    never: [...closedRebalanceGates(input, { isLayoutOnly }), ...hazards.refusals(operation)],
    // Pending heals do not prevent a fix-layout.
    notYet: hazards.obstacles([operation], closedLayoutGates(input, isLayoutOnly ? ['heals-done'] : [])),
  };
}

/** Every violation of a law by `plan`; empty if it may run. It shares no code with the planner. */
export function checkRebalance(
  plan: PlanFor<'rebalance'>,
  { cluster, volume, policy }: VolumeInCluster,
): Violation[] {
  const { volume: name, isLayoutOnly, throttle } = plan.goal;
  return [
    ...checkSteps(plan, cluster),
    ...(isLayoutOnly ? checkLayout(withoutOptionOff(plan.steps)) : checkMove(withoutThrottle(plan), volume)),
    ...checkThrottle(plan, () => throttle ?? policy.longWork.throttle),
    ...checkSpace(plan, name, volume.space, volume.space),
  ];
}

function checkLayout(steps: readonly Step[]): Violation[] {
  const isAlone = steps.length === 1 && steps[0]?.kind === 'fix-layout';
  return brokenIf(!isAlone, 'form', 'a rebalance of the layout alone is one fix-layout');
}
