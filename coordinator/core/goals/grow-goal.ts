// The rule of the goal that expands a volume. The decision when to expand is in core/growth.
import type { Space } from '../../../shared/model/plan.ts';
import { type Policy, policyObstacles } from '../../../shared/model/policy.ts';
import { type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { noSuchVolume } from '../cluster/unknown-names.ts';
import { inPercent } from '../cluster/wording.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { closedGrowthGates } from '../gates/volume-gates.ts';
import { judgeTrigger } from '../growth/fill-rate.ts';
import { planGrowth } from '../growth/plan-growth.ts';
import { previewGrowth } from '../growth/preview-growth.ts';
import { describeTarget, freePercentOf, hasTarget } from '../growth/size-growth.ts';
import { checkGrowth } from '../plans/check-growth.ts';
import type { GoalRule } from '../plans/goal-rule.ts';
import { policyOf } from '../plans/policy-of.ts';

export const growGoal: GoalRule<'grow'> = {
  preview: (state, cluster, { volume }) =>
    previewGrowth(state, cluster, volume) ?? { notFound: noSuchVolume(cluster, volume) },

  whyNotNow(state, cluster, record) {
    const volume = volumeById(cluster, record.plan.goal.volumeId);
    if (volume === undefined) return `no server knows the volume ${record.plan.goal.volume}`;
    const [gate] = closedGrowthGates({ cluster, volume, ...ongoing(state, cluster, volume, true) });
    if (gate !== undefined) return gate;
    const { name } = volume.volume;
    if (volume.space === null) return `the space of ${name} is unknown`;
    const policy = policyOf(state, name);
    const [problem] = policyObstacles(policy);
    if (problem !== undefined) return `the policy of ${name} is invalid: ${problem}`;
    const isAsked = record.askedBy != null;
    const unwanted = isAsked ? null : whyUnwanted(state, volume, volume.space, policy, cluster.now);
    if (unwanted !== null) return unwanted;
    const growth = planGrowth(state, cluster, {
      volume,
      policy,
      before: volume.space,
      trigger: '',
      proposal: record,
    });
    if (growth.kind !== 'planned') return growth.reasons[0] ?? growth.changed;
    return growth.changed === null ? null : `${growth.changed}; look at the volume's new plan`;
  },

  check: (plan, cluster, policyOf) => checkGrowth(plan, cluster, policyOf(plan.goal.volume)),
};

/**
 * Why the policy no longer needs a plan that only the policy has requested. A plan that an operator requested is always needed, whatever
 * the mode and the threshold, and the approving operator decides about hold, cooldown and window.
 */
export function whyUnwanted(
  state: State,
  volume: ClusterVolume,
  space: Space,
  policy: Policy,
  now: number,
): string | null {
  const { name } = volume.volume;
  if (policy.mode === 'off') return `expansion of ${name} is disabled by its policy (mode=off)`;
  const isCrossed = judgeTrigger(state, volume, policy, now).kind !== 'above';
  return isCrossed || !hasTarget(space, policy)
    ? null
    : `${name} has ${inPercent(freePercentOf(space))} free by now, and ${describeTarget(policy)}`;
}
