// Starts, stops or deletes a volume. One that is started or stopped already gets a plan too, because the declaration follows the plans.
import { describeGoal, type GoalOf, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { FormerBrick } from '../../../shared/model/plan/volume-steps.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { closedDeletionGates, closedStopGates, findUses } from '../gates/stop-gates.ts';
import { whyBrickVersionsDiffer } from '../hazards/mixed-versions.ts';
import { noSpace } from '../placement/brick-set.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, PlanFor, Preview, RecordFor } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { gateInputOf, obstacleOfVolume, previewOfVolume, volumeOfPlan, whyAmbiguous } from './rule-parts.ts';
import { gatesOfOptions } from './set-options-goal.ts';

type StatusKind = 'start-volume' | 'stop-volume' | 'delete-volume';

interface StatusChange {
  steps(on: Omit<StepOf<'delete-volume'>, 'kind'>): Step[];
  obstacles(context: VolumeContext): string[];
  reason(name: string): string;
}

const changes: { readonly [K in StatusKind]: StatusChange } = {
  'start-volume': {
    steps: (on) => [{ kind: 'start-volume', ...on }],
    obstacles: (context) => [whyBrickVersionsDiffer(context.volume) ?? [], gatesOfOptions(context)].flat(),
    reason: (name) => `clients can use ${name} once it is started`,
  },
  'stop-volume': {
    steps: (on) => [{ kind: 'stop-volume', ...on, mustBeUnused: false }],
    obstacles: (context) => closedStopGates(gateInputOf(context)),
    reason: (name) => `it stays stopped until you run: mortar volume start ${name}`,
  },
  'delete-volume': {
    steps: (on) => [
      { kind: 'stop-volume', ...on, mustBeUnused: true },
      { kind: 'delete-volume', ...on },
    ],
    obstacles: (context) => [
      ...findUses(context.state, context.cluster, context.volume),
      ...closedDeletionGates(gateInputOf(context)),
    ],
    reason: (name) => `its files stay on the bricks until you run: mortar volume purge ${name}`,
  },
};

export const volumeStatusGoal = {
  preview: previewOfVolume(
    (context, request: PlanRequestOf<StatusKind>) => whyAmbiguous(context) ?? previewChange(context, request),
  ),
  whyNotNow: obstacleOfVolume(
    (context, { plan }: RecordFor<StatusKind>) => changes[plan.goal.kind].obstacles(context)[0],
  ),
  check: checkChange,
} satisfies GoalRule<StatusKind>;

function previewChange(context: VolumeContext, { kind, volume: name }: PlanRequestOf<StatusKind>): Preview {
  const { state, cluster, volume } = context;
  const { steps, obstacles, reason } = changes[kind];
  const of = { volume: name, volumeId: volume.volume.id };
  const goal: GoalOf<StatusKind> =
    kind === 'delete-volume' ? { kind, ...of, bricks: placesOf(volume) } : { kind, ...of };
  const what = describeGoal(goal);
  const reasons = obstacles(context);
  // glusterd asks one of its own bricks for the clients.
  const server = bricksOf(volume).find(({ isUp }) => isUp === true)?.server?.name ?? serverFor(volume);
  if (server === undefined || reasons.length > 0)
    return answerWithoutPlan({ volume: name, kind: 'blocked', what: `cannot ${what}`, reasons });
  const before = spaceNow(volume);
  const notes = { reasons: [reason(name)], before, after: kind === 'delete-volume' ? noSpace : before };
  const plan = proposedBefore(state, writePlan(state, cluster, goal, steps({ server, ...of }), notes));
  return answerWithPlan(plan, `Mortar can ${what}`, `cannot ${what}`, [], checkChange(plan, cluster));
}

function placesOf(volume: ClusterVolume): FormerBrick[] {
  return bricksOf(volume).flatMap(({ brick, server, seen }) =>
    server === null ? [] : { server: server.name, path: brick.path, mountPoint: seen?.mountPoint ?? null },
  );
}

function checkChange(plan: PlanFor<StatusKind>, cluster: Cluster): Violation[] {
  const { goal, steps } = plan;
  const volume = volumeOfPlan(cluster, plan);
  if (goal.kind !== 'delete-volume' || volume === undefined) return checkSteps(plan, cluster);
  const isComplete = bricksOf(volume).every(({ brick, server }) =>
    goal.bricks.some((each) => each.server === server?.name && each.path === brick.path),
  );
  return [
    ...checkSteps(plan, cluster),
    ...brokenIf(!isComplete, 6, `${goal.volume} has other bricks than the plan was written for`),
    ...brokenIf(
      steps.some((step) => step.kind === 'stop-volume' && !step.mustBeUnused),
      'form',
      'a deletion stops only an unused volume',
    ),
  ];
}
