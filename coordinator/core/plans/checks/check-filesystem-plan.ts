// Checks a plan that only grows existing filesystems: each holds a brick of the volume and is reported as the step describes it, and the
// volume stays within its limits.

import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import { bricksOf, type ClusterVolume, filesystemAt, serverNamed } from '../../cluster/cluster.ts';
import type { PlanFor } from '../goal-rule.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { checkLimits, sizeBy } from './check-space.ts';
import { checkSteps } from './check-steps.ts';
import { broken, type Violation } from './violation.ts';

/** Every violation of a law by `plan`; empty if it may run. */
export function checkFilesystemPlan(
  plan: PlanFor<'grow'>,
  { cluster, volume, policy }: VolumeInCluster,
): Violation[] {
  const violations = [...checkSteps(plan, cluster), ...checkStatedSpace(plan, volume)];
  const grown = new Set<string>();
  for (const step of plan.steps) {
    if (step.kind !== 'grow-filesystem') continue;
    const where = `${step.server}:${step.mountPoint}`;
    if (grown.has(where)) violations.push(broken('form', `the filesystem on ${where} is grown twice`));
    grown.add(where);
    const seen = filesystemAt(cluster, step.server, step.mountPoint);
    const isFresh = serverNamed(cluster, step.server)?.isFresh === true;
    if (!isFresh || seen === undefined) {
      violations.push(broken(6, `no recent data about the filesystem on ${where}`));
    } else if (seen.isReadOnly || !isDescribed(step, seen)) {
      violations.push(broken(6, `the filesystem on ${where} is not the one that the plan was written for`));
    }
    if (step.thinPool !== undefined && !policy.thinPools.allow.includes(step.thinPool))
      violations.push(broken('limits', `thinPools.allow does not name ${step.thinPool}`));
    const holdsBrick = bricksOf(volume).some(
      ({ server, filesystem }) => server?.name === step.server && filesystem?.mountPoint === step.mountPoint,
    );
    if (!holdsBrick || step.volumeId !== plan.goal.volumeId) {
      violations.push(broken('form', `no brick of ${plan.goal.volume} lies on ${where}`));
    }
  }
  // The plan adds no brick, so it may also run on a volume that already has too many.
  const limits = { ...policy.limits, maxBricks: null };
  return [...violations, ...checkLimits(plan.goal.volume, plan.after, { ...policy, limits })];
}

function isDescribed(step: StepOf<'grow-filesystem'>, seen: Filesystem): boolean {
  return (
    seen.device === step.device &&
    seen.type === step.type &&
    seen.sizeBytes === step.sizeBytesBefore &&
    (step.thinPool === undefined
      ? seen.deviceBytes === step.deviceBytes
      : seen.thinPool?.name === step.thinPool)
  );
}

/** The largest part of a device that its filesystem uses for itself: 8.3% for ext4, 64 MiB for XFS on a small device. */
const overheadShare = 0.1;
const overheadBytes = 64 * 1024 ** 2;

/** The stated space must lie between the certain gain and the full size of the devices. */
function checkStatedSpace(plan: PlanFor<'grow'>, volume: ClusterVolume): Violation[] {
  const { space } = volume;
  if (space === null) return [broken(6, `the space of ${plan.goal.volume} is unknown`)];
  const { before, after } = plan;
  const most = sizeWithGrown(plan, volume, (deviceBytes) => deviceBytes);
  const least = sizeWithGrown(
    plan,
    volume,
    (deviceBytes) => deviceBytes * (1 - overheadShare) - overheadBytes,
  );
  const isSame = [before, after].every(
    ({ subvolumes, bricks }) => subvolumes === space.subvolumes && bricks === space.bricks,
  );
  const isBetween = after.sizeBytes >= Math.floor(least) && after.sizeBytes <= most;
  return isSame && isBetween && before.sizeBytes === space.sizeBytes && after.freeBytes <= after.sizeBytes
    ? []
    : [broken(5, `the plan does not state the space that ${plan.goal.volume} has and will have`)];
}

/** The size of the volume if each grown filesystem gets `sizeOn` its device. */
function sizeWithGrown(plan: Plan, volume: ClusterVolume, sizeOn: (deviceBytes: number) => number): number {
  const steps = plan.steps.filter((step) => step.kind === 'grow-filesystem');
  return sizeBy(volume, ({ server, filesystem, sizeBytes, sharedBy }) => {
    const step = steps.find(
      (each) => each.server === server?.name && each.mountPoint === filesystem?.mountPoint,
    );
    const now = sizeBytes ?? 0;
    const poolBytes = filesystem?.thinPool?.sizeBytes ?? Number.POSITIVE_INFINITY;
    // Rounded for each brick, as bytes are whole.
    return Math.floor(
      step === undefined ? now : Math.max(now, Math.min(poolBytes, sizeOn(step.deviceBytes)) / sharedBy),
    );
  });
}
