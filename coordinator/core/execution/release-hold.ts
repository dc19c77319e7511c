// Holds a plan while a server of its pool has another release than the coordinator (pool/one-release.ts).
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import { hasOwnLane, isSetting, probedServer, type Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { outdatedHosts, whyOtherRelease } from '../pool/one-release.ts';

/** Why `steps` must wait for an upgrade, in one sentence; null if they need not. A thin pool concerns only its own server. */
export function whyStepsAwaitUpgrade(cluster: Cluster, steps: readonly Step[]): string | null {
  if (outdatedHosts(cluster).length === 0) return null;
  const names = steps.flatMap((step) => [
    step.server,
    ...(step.kind === 'probe-peer' ? [probedServer(step)] : []),
  ]);
  return whyOtherRelease(cluster, [...new Set(names)], steps.every(hasOwnLane));
}

/** The same for a plan under way, at the step with `index`. */
export function whyAwaitsUpgrade(
  cluster: Cluster,
  record: PlanRecord,
  index = nextIn(record),
): string | null {
  const steps = stepsOf(record);
  // A stop needs only its own server. Files would otherwise keep moving, and that prevents the maintenance which upgrades the others.
  if (record.status === 'stopping')
    return whyOtherRelease(
      cluster,
      steps.slice(index, index + 1).map(({ server }) => server),
      true,
    );
  return protectsAddBrick(steps, index) ? null : whyStepsAwaitUpgrade(cluster, steps);
}

/** A plan that is being stopped leaves its own steps, and goes on after a failed one. */
function nextIn({ plan, status, steps }: PlanRecord): number {
  return steps.findIndex(
    (step, at) =>
      step.status !== 'done' &&
      (status !== 'stopping' || (at >= plan.steps.length && step.status !== 'failed')),
  );
}

/**
 * Whether the step is the fix-layout after an add-brick, or a setting for it. It moves no files, so it is ordered from an agent of any
 * release. The add-brick needs no further order: its agent creates the directories on the new bricks, and restores their owners and modes.
 */
function protectsAddBrick(steps: readonly Step[], index: number): boolean {
  const isChange = (step: Step): boolean => !isSetting(step);
  return (
    steps.slice(0, index).findLast(isChange)?.kind === 'add-brick' &&
    steps.slice(index).find(isChange)?.kind === 'fix-layout'
  );
}
