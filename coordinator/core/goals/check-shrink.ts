// Checks a removal of bricks: whole subvolumes leave, each of their bricks is checked for remaining files before the commit, and the stated
// space is right. It shares no code with the planner.
import { isSameBrick } from '../../../shared/model/plan/brick-name.ts';
import { subvolumeSize } from '../../../shared/model/volume/volume.ts';
import { brickSpec } from '../cluster/cluster.ts';
import {
  areAllChecked,
  checkFindable,
  checkThrottle,
  empties,
  withoutFinalChecks,
  withoutOptionOff,
  withoutThrottle,
} from '../plans/checks/check-move.ts';
import { checkSpace, sizeWithout } from '../plans/checks/check-space.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import type { VolumeInCluster } from '../plans/policy-of.ts';

/** Every violation of a law by `plan`; empty if it may run. */
export function checkShrink(
  plan: PlanFor<'shrink'>,
  { cluster, volume, policy }: VolumeInCluster,
): Violation[] {
  const { volumeId, bricks, volume: name } = plan.goal;
  const [start, move, ...others] = withoutFinalChecks(withoutOptionOff(withoutThrottle(plan)));
  const commit = others.at(-1);
  const wanted = bricks.map(brickSpec).join();
  const isWhole =
    start?.kind === 'remove-brick-start' &&
    commit?.kind === 'remove-brick-commit' &&
    [start, commit].every(
      (step) => step.volumeId === volumeId && step.bricks.map(brickSpec).join() === wanted,
    ) &&
    empties(move, bricks, volume, plan.goal.takesBusy) &&
    areAllChecked(others.slice(0, -1), bricks, volume);
  if (!isWhole) {
    return [
      broken('form', 'a shrink marks a subvolume, empties it, searches each of its bricks, and removes it'),
    ];
  }
  const violations = [
    ...checkSteps(plan, cluster),
    ...checkThrottle(plan, () => policy.longWork.throttle),
    ...checkFindable(plan.steps, volume.volume),
    ...checkSpace(plan, name, volume.space, sizeWithout(bricks, volume)),
  ];
  const size = subvolumeSize(volume.volume);
  const positions = bricks.map((brick) =>
    volume.volume.bricks.findIndex((other) => isSameBrick(other, brick)),
  );
  const sets = new Set(positions.map((position) => Math.floor(position / size)));
  if (positions.includes(-1)) violations.push(broken(6, `not all of the bricks are ${name}'s`));
  else if (new Set(positions).size !== sets.size * size) {
    violations.push(
      broken(10, `the bricks are not whole subvolumes of ${name}: the rest of one would have lost copies`),
    );
  }
  const count = volume.volume.bricks.length;
  const isCounted = start.brickCountBefore === count && commit.brickCountBefore === count;
  return [
    ...violations,
    ...brokenIf(!isCounted, 6, `${name} has ${count} bricks and not ${start.brickCountBefore}`),
  ];
}
