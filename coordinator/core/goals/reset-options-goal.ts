// Gives options of a volume their default again. The declaration follows, so that it does not bring them back.
import { describeGoal, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { whyNeverReset } from '../../../shared/model/volume/unsettable-options.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { nearestOption } from '../../../shared/model/volume/volume-options.ts';
import { isOptionDeclared } from '../cluster/declared-options.ts';
import { closedGates, gatesWithoutOptions } from '../gates/volume-gates.ts';
import { harmfulOptions } from '../hazards/harmful-options.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import type { GoalRule, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { inMixedPools } from '../pool/mixed-versions.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, whyAmbiguous } from './rule-parts.ts';

export const resetOptionsGoal: GoalRule<'reset-options'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? previewReset(context, request)),
  whyNotNow: obstacleOfVolume((context, { plan }) => obstaclesTo(context, plan.goal.options)[0]),
  check: (plan, cluster) => checkSteps(plan, cluster),
};

function previewReset(context: VolumeContext, request: PlanRequestOf<'reset-options'>): Preview {
  const { state, cluster, volume } = context;
  const { name, id, options: present } = volume.volume;
  // An option that others need goes last.
  const isNeeded = (option: string): number => Number(harmWithout(volume.volume, [option]) !== null);
  const options = [...new Set(request.options)].sort().sort((a, b) => isNeeded(a) - isNeeded(b));
  const of = { volume: name, volumeId: id };
  const goal = { kind: request.kind, ...of, options };
  const what = `cannot ${describeGoal(goal)}`;
  const obstacles = obstaclesTo(context, options);
  const server = serverFor(volume);
  if (server === undefined || obstacles.length > 0)
    return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: obstacles });
  const steps = options.map((option): Step => ({ kind: 'reset-option', server, ...of, option }));
  const reasons = options.map((option) => `${option} is ${present[option] ?? 'not set'} now`);
  const plan = proposedBefore(
    state,
    writePlan(state, cluster, goal, steps, { reasons, before: spaceNow(volume) }),
  );
  return answerWithPlan(plan, `Mortar can ${describeGoal(goal)}`, what, [], checkSteps(plan, cluster));
}

function obstaclesTo(context: VolumeContext, options: readonly string[]): string[] {
  const { cluster, volume } = context;
  const isMixed = volume.knownBy.some((name) => inMixedPools(cluster.servers).has(name));
  return [
    ...(isMixed ? ['the pool runs both GlusterFS 10 and 11, which reset options differently'] : []),
    ...options.flatMap((option) => whyNotReset(context, option) ?? []),
    ...[harmWithout(volume.volume, options) ?? []].flat(),
    ...closedGates(gateInputOf(context), gatesWithoutOptions(cluster, volume, options)),
  ];
}

function whyNotReset({ state, volume: { volume } }: VolumeContext, option: string): string | null {
  const nearest = nearestOption(option);
  if (nearest !== null) return `Gluster knows no option ${option}; did you mean ${nearest}?`;
  if (option === 'features.shard') return `${option} is not changed once there may be files`;
  const isSet = option in volume.options || isOptionDeclared(state, volume.name, option);
  return whyNeverReset(volume.name, option) ?? (isSet ? null : `${option} of ${volume.name} is not set`);
}

function harmWithout(volume: Volume, reset: readonly string[]): string | null {
  const options = Object.fromEntries(
    Object.entries(volume.options).filter(([option]) => !reset.includes(option)),
  );
  const added = harmfulOptions.find(({ isSet }) => isSet({ ...volume, options }) && !isSet(volume));
  return added === undefined ? null : `if ${added.option} ${added.when}, ${added.harm}`;
}
