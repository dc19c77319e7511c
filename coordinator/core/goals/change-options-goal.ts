// Sets options of a volume at an operator's request, whether it is declared or not, with the guards of a declaration.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { describeGoal, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { storedValue } from '../../../shared/model/volume/volume-options.ts';
import { allowOption } from '../clients/allow-list.ts';
import { refusingOption } from '../clients/refused-mounts.ts';
import { knownNames } from '../clients/volume-access.ts';
import type { WantedOption } from '../cluster/declared-options.ts';
import { closedGates, gatesWithoutOptions } from '../gates/volume-gates.ts';
import { unsafeOptions } from '../hazards/unsafe-options.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { GoalRule, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { cutOffBy, whyNotConsented } from '../plans/risks/access-risks.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { canRepairTls } from '../pool/tls.ts';
import { compareOptions } from './compare-volume.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, whyAmbiguous } from './rule-parts.ts';
import { checkOptions } from './set-options-goal.ts';

type Options = PlanRequestOf<'change-options'>['options'];

export const changeOptionsGoal: GoalRule<'change-options'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? previewOptions(context, request)),
  whyNotNow: obstacleOfVolume((context, { plan: { goal, steps } }) => {
    const { values, obstacles } = judgeOptions(context, goal.options);
    // auth.allow also has the clients of shares.
    const isCurrent = steps.every((step, index) => 'value' in step && step.value === values[index]?.value);
    if (!isCurrent) return `${goal.volume} was changed meanwhile`;
    return obstacles[0] ?? whyNotConsented(steps, context.cluster, context.state, goal);
  }),
  check: checkOptions,
};

function previewOptions(
  context: VolumeContext,
  { kind, volume: name, options }: PlanRequestOf<'change-options'>,
): Preview {
  const { state, cluster, volume } = context;
  const { values, obstacles } = judgeOptions(context, options);
  const server = serverFor(volume);
  const mustNot = `cannot set options of ${name}`;
  if (server === undefined || obstacles.length > 0)
    return answerWithoutPlan({ volume: name, kind: 'blocked', what: mustNot, reasons: obstacles });
  const of = { volume: name, volumeId: volume.volume.id };
  const steps = values.map((value): Step => ({ kind: 'set-option', server, ...of, ...value }));
  const goal = { kind, ...of, options, cutOff: cutOffBy(steps, cluster, state) };
  const reasons = values.map(
    ({ option }) => `${option} is ${volume.volume.options[option] ?? 'not set'} now`,
  );
  if (areUnsafe(context, options))
    reasons.push(`these options damage moving files, so Mortar will not rebalance or shrink ${name}`);
  const plan = proposedBefore(
    state,
    writePlan(state, cluster, goal, steps, { reasons, before: spaceNow(volume) }),
  );
  return answerWithPlan(plan, `Mortar can ${describeGoal(goal)}`, mustNot, [], checkOptions(plan, cluster));
}

/** An option that has its value already is included, so that the declaration gets it too. */
function judgeOptions(
  context: VolumeContext,
  options: Options,
): { values: WantedOption[]; obstacles: string[] } {
  const { cluster, volume } = context;
  const wanted = sortedByText(Object.entries(options), ([option]) => option)
    .toSorted(([a], [b]) => Number(canRepairTls(b)) - Number(canRepairTls(a)))
    .map(([option, value]) => ({ option, value: storedValue(option, value) }));
  const { options: differing, told, refused } = compareOptions(context, wanted, options[allowOption]);
  const skipped = gatesWithoutOptions(cluster, volume, Object.keys(options)).filter(
    (gate) => gate !== 'no-task-running' || !areUnsafe(context, options),
  );
  return {
    values: [
      ...differing,
      ...wanted
        .filter(({ option }) => !differing.some((each) => each.option === option))
        .map(({ option, value }) => ({ option, value: volume.volume.options[option] ?? value })),
    ],
    obstacles: [
      ...told,
      ...refused.map(({ sentence }) => sentence),
      ...shutOutMounts(context, options),
      ...closedGates(gateInputOf(context), skipped),
    ],
  };
}

function areUnsafe({ cluster, volume }: VolumeContext, options: Options): boolean {
  const changed = { ...volume, volume: { ...volume.volume, options } };
  return (
    unsafeOptions.appliesTo?.({ state: { declaration: null, shares: [] }, cluster, volume: changed }) === true
  );
}

function shutOutMounts({ state, cluster, volume: { volume } }: VolumeContext, options: Options): string[] {
  const declared = state.declaration?.cluster;
  const known = knownNames(declared, cluster);
  return (declared?.clients ?? []).flatMap((client) => {
    const mount = declared?.mounts?.find(
      (each) => each.volume === volume.name && each.on.includes(client.name),
    );
    const option = mount && refusingOption(options, client, cluster, known);
    return mount && option
      ? `${option} would shut out ${client.name}, which is declared to mount ${volume.name} on ${mount.at}`
      : [];
  });
}
