// Checks a plan that creates a volume: whole sets on separate servers and zones, enough space for the declared size, and no disk with two
// bricks of the volume. It shares no code with placement.

import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import { isPlacing, type StepOf } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { subvolumeSize } from '../../../shared/model/volume/volume.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { checkNewSubvolumes } from '../plans/checks/check-growth.ts';
import { checkRoot } from '../plans/checks/check-root.ts';
import { capacityOf, checkSpace, filesystemOf, sizeWith } from '../plans/checks/check-space.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { volumeToBe } from './volume-to-be.ts';

/** Every violation of a law by `plan` in `cluster` under `policy`; empty if it may run. */
export function checkCreation(plan: PlanFor<'create-volume'>, cluster: Cluster, policy: Policy): Violation[] {
  const [step, ...others] = plan.steps.filter((each) => each.kind === 'create-volume');
  if (step === undefined || others.length > 0) {
    return [broken('form', 'a volume is made by exactly one create-volume step')];
  }
  const name = step.volume;
  const bricks = step.bricks.map(placeOf);
  const { sizeBytes, subvolumes } = plan.goal;
  const options = plan.steps.filter((each) => each.kind === 'set-option');
  const volume = volumeToBe(name, step, step.server, options);
  const context = { cluster, volume, policy };
  // The declared size must be available from the start.
  const freeBytes = capacityOf(bricks, volume.volume, (brick) => filesystemOf(brick, cluster)?.freeBytes);
  const isSmall = sizeBytes !== null && !(freeBytes >= sizeBytes);
  const isOtherCount = subvolumes !== null && bricks.length !== subvolumes * subvolumeSize(volume.volume);
  return [
    ...checkSteps(plan, cluster),
    ...checkForm(plan, step, cluster),
    ...checkNewSubvolumes(plan, bricks, context, step.expectedBytes),
    ...checkRoot(step, volume, cluster),
    ...checkSpace(plan, name, volume.space, sizeWith(bricks, context)),
    ...brokenIf(isSmall, 'limits', `${name} would have less room for files than it is declared with`),
    ...brokenIf(isOtherCount, 'form', `${name} would have another number of subvolumes than is declared`),
  ];
}

function checkForm(
  plan: PlanFor<'create-volume'>,
  step: StepOf<'create-volume'>,
  cluster: Cluster,
): Violation[] {
  const { goal, steps } = plan;
  const at = steps.indexOf(step);
  const isPrepared = steps.slice(0, at).every(isPlacing);
  const rest = steps.slice(at + 1).map(({ kind }) => kind);
  const isStarted =
    rest.at(-1) === 'start-volume' && rest.slice(0, -1).every((kind) => kind === 'set-option');
  const counts = ['replicaCount', 'arbiterCount', 'disperseCount', 'redundancyCount'] as const;
  const isOther = step.volume !== goal.volume || counts.some((count) => step[count] !== goal[count]);
  const exists = cluster.volumes.some(({ volume }) => volume.name === step.volume);
  return [
    ...brokenIf(!isPrepared, 'form', 'only filesystems and directories are made before a volume is'),
    ...brokenIf(!isStarted, 'form', 'a volume that was made gets its options and is started, in this order'),
    ...brokenIf(isOther, 'form', 'the volume that is made is not the one of the goal'),
    ...brokenIf(exists, 6, `there is a volume ${step.volume} already`),
  ];
}
