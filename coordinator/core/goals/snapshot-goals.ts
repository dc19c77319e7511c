// Creates or deletes one snapshot at the request of an operator.
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { describeGoal, type PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { isGlusterWord } from '../../../shared/model/volume/volume-snapshot.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { describeUnknownSnapshots, snapshotNameAt, snapshotsOf } from '../cluster/volume-snapshots.ts';
import { closedPoolGates } from '../gates/pool-gates.ts';
import { whyNoSnapshot, whySnapshotsUnchangeable } from '../gates/snapshot-gates.ts';
import { questionOf } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { GoalRule, NotFound, PlanFor, Preview } from '../plans/goal-rule.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { proposedBefore } from '../plans/stored-plans.ts';
import { spaceNow, writePlan } from '../plans/write-plan.ts';
import {
  gateInputOf,
  gatesOfDisks,
  obstacleOfVolume,
  previewOfVolume,
  volumeOfPlan,
  whyAmbiguous,
} from './rule-parts.ts';

type SnapshotKind = 'create-snapshot' | 'delete-snapshot';

export const createSnapshotGoal: GoalRule<'create-snapshot'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? previewCreation(context, request)),
  whyNotNow: obstacleOfVolume((context, { plan }) => creationObstacles(context, plan.goal.snapshot)[0]),
  check: checkSnapshot,
  whyObsolete: (_, cluster, { goal }) => whyTaken(cluster, goal.snapshot),
};

export const deleteSnapshotGoal: GoalRule<'delete-snapshot'> = {
  preview: previewOfVolume((context, request) => whyAmbiguous(context) ?? previewDeletion(context, request)),
  whyNotNow: obstacleOfVolume((context) => deletionObstacles(context)[0]),
  check: checkSnapshot,
  whyObsolete(_, cluster, plan) {
    const volume = volumeOfPlan(cluster, plan);
    const isGone = volume && snapshotsOf(volume)?.snapshots.every(({ name }) => name !== plan.goal.snapshot);
    return isGone ? `the snapshot ${plan.goal.snapshot} no longer exists` : null;
  },
};

function previewCreation(context: VolumeContext, request: PlanRequestOf<'create-snapshot'>): Preview {
  const { name: volume, id: volumeId } = context.volume.volume;
  const snapshot = request.snapshot ?? snapshotNameAt(volume, context.cluster.now);
  const reasons = creationObstacles(context, snapshot);
  const server = snapshotsOf(context.volume)?.server;
  if (reasons.length > 0 || server === undefined)
    return answerWithoutPlan({
      volume,
      kind: 'blocked',
      what: `cannot create a snapshot of ${volume}`,
      reasons,
    });
  const step = { kind: request.kind, server, volume, volumeId, snapshot, isScheduled: false };
  return answer(context, step, `all bricks of ${volume} are in thin pools with free space`, []);
}

function previewDeletion(
  context: VolumeContext,
  { kind, volume, snapshot }: PlanRequestOf<'delete-snapshot'>,
): Preview | NotFound {
  const known = snapshotsOf(context.volume);
  if (known === null)
    return answerWithoutPlan({ volume, kind: 'blocked', what: describeUnknownSnapshots(context.volume) });
  const found = known.snapshots.find(({ name }) => name === snapshot);
  if (found === undefined) {
    const names = known.snapshots.map(({ name }) => name);
    return { notFound: `${volume} has no snapshot ${snapshot}${didYouMean(snapshot, names)}` };
  }
  if (isGlusterWord(snapshot))
    return answerWithoutPlan({
      volume,
      kind: 'blocked',
      what: `gluster would not read "${snapshot}" as a name`,
    });
  const of = { server: known.server, volume, volumeId: context.volume.volume.id };
  const reason = `the snapshot is from ${atTime(found.createdAt)}`;
  return answer(context, { kind, ...of, snapshot, snapshotId: found.id }, reason, deletionObstacles(context));
}

function answer(
  { state, cluster, volume }: VolumeContext,
  step: StepOf<SnapshotKind>,
  reason: string,
  obstacles: readonly string[],
): Preview {
  const goal = { kind: step.kind, volume: step.volume, volumeId: step.volumeId, snapshot: step.snapshot };
  const notes = { reasons: [reason], before: spaceNow(volume) };
  const plan = proposedBefore(state, writePlan(state, cluster, goal, [step], notes));
  const what = describeGoal(goal);
  return answerWithPlan(
    plan,
    `Mortar can ${what}`,
    `cannot ${what}`,
    obstacles,
    checkSnapshot(plan, cluster),
  );
}

function creationObstacles(context: VolumeContext, snapshot: string): string[] {
  return [
    ...[whyNoSnapshot(context.volume), whyTaken(context.cluster, snapshot)].filter((why) => why !== null),
    ...closedPoolGates(questionOf(gateInputOf(context)), [
      'not-frozen',
      'one-release',
      'no-maintenance',
      'no-plan-running',
    ]),
  ];
}

/** A rebalance of the volume is no obstacle, because it may need the space. */
function deletionObstacles({ state, cluster, volume }: VolumeContext): string[] {
  return [whySnapshotsUnchangeable(volume) ?? [], gatesOfDisks(state, cluster)].flat();
}

function whyTaken({ volumes }: Cluster, snapshot: string): string | null {
  const owner = volumes.find((volume) =>
    snapshotsOf(volume)?.snapshots.some(({ name }) => name === snapshot),
  );
  return owner === undefined ? null : `${owner.volume.name} already has a snapshot called ${snapshot}`;
}

function checkSnapshot(plan: PlanFor<SnapshotKind>, cluster: Cluster): Violation[] {
  const { goal, steps } = plan;
  const isOwn =
    steps.length === 1 && steps.every((step) => 'snapshot' in step && step.snapshot === goal.snapshot);
  return [
    ...checkSteps(plan, cluster),
    ...brokenIf(!isOwn, 'form', `one step changes the snapshot ${goal.snapshot}`),
  ];
}
