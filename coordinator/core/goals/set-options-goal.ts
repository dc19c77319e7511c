// Sets the declared options of a volume. Also starts it if the plan that created it ended before the start.
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { isVolumeOption } from '../../../shared/model/volume/volume-options.ts';
import { type Cluster, type ClusterVolume, volumesNamed } from '../cluster/cluster.ts';
import { declaredVolume } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { closedGates, gatesWithoutOptions } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { canRepairTls } from '../pool/tls.ts';
import { compareVolume } from './compare-volume.ts';
import { gateInputOf, obstacleOfVolume } from './rule-parts.ts';

export const setOptionsGoal: GoalRule<'set-options'> = {
  preview(state, cluster, { volume: name }) {
    const found = findSteps(state, cluster, name);
    if (found === null) return { notFound: `no volume ${name} is declared and there` };
    const { volume, steps } = found;
    if (steps.length === 0) {
      const what = `the options of ${name} are as declared`;
      return answerWithoutPlan({ volume: name, kind: 'nothing-to-do', what });
    }
    const goal = { kind: 'set-options', volume: name, volumeId: volume.volume.id } as const;
    const reasons = [`the options of ${name} differ from its declaration`];
    const notes = { reasons, before: spaceNow(volume) };
    const plan = proposedBefore(state, writePlan(state, cluster, goal, steps, notes));
    const may = `the options of ${name} can be set`;
    const mustNot = `the options of ${name} cannot be set now`;
    const gates = gatesOfOptions(contextOf(state, cluster, volume), steps);
    return answerWithPlan(plan, may, mustNot, gates, checkOptions(plan, cluster));
  },

  whyNotNow: obstacleOfVolume((context, { plan }) => {
    const wanted = new Set(findSteps(context.state, context.cluster, plan.goal.volume)?.steps.map(changeBy));
    if (!plan.steps.every((step) => wanted.has(changeBy(step)))) {
      return `${plan.goal.volume} is no longer declared like this, or was changed meanwhile`;
    }
    return gatesOfOptions(context, plan.steps)[0];
  }),

  check: checkOptions,
};

/** The volume called `name` with the steps that it needs; null unless it is declared and exactly one volume has that name. */
function findSteps(
  state: State,
  cluster: Cluster,
  name: VolumeName,
): { volume: ClusterVolume; steps: Step[] } | null {
  const declared = declaredVolume(state, name);
  const [volume, ...others] = volumesNamed(cluster, name);
  if (declared === undefined || volume === undefined || others.length > 0) return null;
  const { options, needsStart } = compareVolume({ state, cluster, volume }, declared);
  const server = serverFor(volume);
  if (server === undefined) return { volume, steps: [] };
  const of = { server, volume: name, volumeId: volume.volume.id };
  // All other options may have to wait for a repair of TLS.
  const steps = options
    .toSorted((a, b) => Number(canRepairTls(b.option)) - Number(canRepairTls(a.option)))
    .map(({ option, value }): Step => ({ kind: 'set-option', ...of, option, value }));
  return { volume, steps: needsStart ? [...steps, { kind: 'start-volume', ...of }] : steps };
}

/** What a step changes, whichever server carries it out. */
function changeBy({ server: _, ...change }: Step): string {
  return canonicalJson(change);
}

/** Only known options may be set, each once, and a start must come last. */
export function checkOptions(
  plan: PlanFor<'set-options' | 'change-options' | 'change-access'>,
  cluster: Cluster,
): Violation[] {
  const options = optionsIn(plan.steps);
  const strange = options.filter((option) => !isVolumeOption(option));
  const start = plan.steps.findIndex(({ kind }) => kind === 'start-volume');
  return [
    ...checkSteps(plan, cluster),
    ...strange.map((option) => broken('form', `Gluster knows no option ${option}`)),
    ...brokenIf(new Set(options).size < options.length, 'form', 'an option is set twice'),
    ...brokenIf(start >= 0 && start < plan.steps.length - 1, 'form', 'a volume is started last'),
  ];
}

function optionsIn(steps: readonly Step[]): string[] {
  return steps.flatMap((step) => (step.kind === 'set-option' ? [step.option] : []));
}

/** The closed gates for setting options of the volume by `steps`. */
export function gatesOfOptions(context: VolumeContext, steps: readonly Step[] = []): string[] {
  return closedGates(
    gateInputOf(context),
    gatesWithoutOptions(context.cluster, context.volume, optionsIn(steps)),
  );
}
