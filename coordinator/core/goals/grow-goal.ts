// The rule of the goal that expands a volume. The decision when to expand is in core/growth.

import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { policyObstacles } from '../../../shared/model/policy/policy-problems.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { noSuchVolume } from '../cluster/unknown-names.ts';
import { inPercent } from '../cluster/wording.ts';
import { judgeTrigger } from '../growth/fill-rate.ts';
import { growsInPlace } from '../growth/grow-in-place.ts';
import { gatesOfGrowth, planGrowth } from '../growth/plan-growth.ts';
import { previewGrowth } from '../growth/preview-growth.ts';
import { describeTarget, freePercentOf, hasTarget } from '../growth/size-growth.ts';
import { isLowByWaste } from '../growth/weigh-waste.ts';
import { checkGrowth } from '../plans/checks/check-growth.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { assessSteps } from '../plans/risks/step-hazards.ts';
import { checkOfVolume, obstacleOfVolume, volumeOfPlan } from './rule-parts.ts';

export const growGoal: GoalRule<'grow'> = {
  preview: (state, cluster, { volume }) =>
    previewGrowth(state, cluster, volume) ?? { notFound: noSuchVolume(cluster, volume) },

  whyNotNow: obstacleOfVolume((context, record) => {
    const { volume, policy } = context;
    const [gate] = gatesOfGrowth(context, { isInPlace: growsInPlace(record.plan) });
    if (gate !== undefined) return gate;
    const { name } = volume.volume;
    if (volume.space === null) return `the space of ${name} is unknown`;
    const [problem] = policyObstacles(policy);
    if (problem !== undefined) return `the policy of ${name} is invalid: ${problem}`;
    const unwanted = record.askedBy == null ? whyUnwanted(context, volume.space) : null;
    if (unwanted !== null) return unwanted;
    const growth = planGrowth({ ...context, before: volume.space, trigger: '', proposal: record });
    if (growth.kind !== 'planned')
      return assessSteps(record.plan.steps, context).refusals()[0] ?? growth.reasons[0] ?? growth.changed;
    return growth.changed === null
      ? null
      : `${growth.changed}; look at the volume's new plan: mortar volume grow ${name}`;
  }),

  check: checkOfVolume(checkGrowth),

  whyObsolete: whyWithdrawn,
};

/** Why the policy withdraws its proposal for more space; null if it does not. */
export function whyWithdrawn(
  state: State,
  cluster: Cluster,
  plan: PlanFor<'grow' | 'add-disks'>,
): string | null {
  const volume = volumeOfPlan(cluster, plan);
  if (volume?.space == null || state.plans.get(plan.id)?.askedBy != null) return null;
  return whyUnwanted(contextOf(state, cluster, volume), volume.space);
}

/**
 * Why the policy no longer needs a plan that only the policy has requested. A plan that an operator requested is always needed, whatever
 * the mode and the threshold, and the approving operator decides about hold, cooldown and window.
 */
function whyUnwanted(context: VolumeContext, space: Space): string | null {
  const { cluster, volume, policy } = context;
  const { name } = volume.volume;
  if (policy.mode === 'off') return `expansion of ${name} is disabled by its policy (mode=off)`;
  if (!context.state.emergencySince.has(name) && isLowByWaste(context, cluster.now))
    return `${name} is only low because of space that no file holds`;
  if (!hasTarget(space, policy)) return null;
  const isNear = judgeTrigger({ ...context, policy: withMargins(policy) }, cluster.now).kind !== 'above';
  return isNear
    ? null
    : `${name} has ${inPercent(freePercentOf(space))} free by now, and ${describeTarget(policy)}`;
}

/** Without margins, a volume at a threshold would get a new proposal again and again. For the share of free space, the target is the margin. */
function withMargins(policy: Policy): Policy {
  const { level, forecast } = policy;
  return {
    ...policy,
    level: {
      ...level,
      freeBytes: level.freeBytes && 2 * level.freeBytes,
      freeInodesPercent: 2 * level.freeInodesPercent,
    },
    forecast: forecast && { ...forecast, leadTimeHours: 2 * forecast.leadTimeHours },
  };
}
