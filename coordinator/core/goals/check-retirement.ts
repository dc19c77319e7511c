// Checks the retirement of a server. Each replacement must satisfy the policy of its volume, all must fit on their shared filesystems, and
// no filesystem may get two bricks of one volume. All bricks of the server must be included, and it must leave the pool last.

import { includesBrick, placeOf } from '../../../shared/model/plan/brick-name.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster, type ClusterVolume, serverNamed, volumeById } from '../cluster/cluster.ts';
import { checkDisks } from '../plans/checks/check-disks.ts';
import {
  checkFindable,
  checkThrottle,
  withoutFinalChecks,
  withoutOptionOff,
  withoutThrottle,
} from '../plans/checks/check-move.ts';
import { diskKeyOf } from '../plans/checks/check-slot.ts';
import { checkReplacedSpace } from '../plans/checks/check-space.ts';
import { checkSteps } from '../plans/checks/check-steps.ts';
import { broken, brokenIf, type Violation } from '../plans/checks/violation.ts';
import { exchangesOf, leavingBricks } from '../plans/exchanges.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import type { PolicyOf } from '../plans/policy-of.ts';
import { findBrick, sourceOf } from '../redundancy/brick-in-set.ts';
import { bytesBrought, checkReplaceStep, wholeReplacement } from './check-replace-step.ts';
import { checkResumed, checkSuccession, wholeRemoval, wholeSuccession } from './check-succession.ts';

/** Every violation of a law by `plan`; empty if it may run. */
export function checkRetirement(plan: PlanFor<'retire'>, cluster: Cluster, policyOf: PolicyOf): Violation[] {
  const { goal } = plan;
  const steps = withoutFinalChecks(withoutOptionOff(withoutThrottle(plan))).filter(
    ({ kind }) => kind !== 'format-disk',
  );
  const detach = steps.at(-1);
  if (detach?.kind !== 'detach-peer' || detach.peer !== goal.peer || detach.server === goal.server) {
    return [broken('form', `another server takes ${goal.server} out of the pool at the end`)];
  }
  const exchanges = exchangesOf(steps);
  const added = exchanges.map((exchange) => placeOf(exchange.new));
  const volumes = goal.volumes.flatMap(({ volumeId }) => volumeById(cluster, volumeId) ?? []);
  const violations = [
    ...checkSteps(plan, cluster),
    ...checkLeaving(detach, plan, cluster),
    ...checkReplacedSpace(plan, `the volumes of ${goal.server}`, exchanges, volumes, cluster),
    ...checkDisks(plan, added, cluster),
    ...checkThrottle(plan, (volume) => policyOf(volume).longWork.throttle),
    ...volumes.flatMap(({ volume }) => checkFindable(plan.steps, volume)),
  ];
  /** By volume and filesystem: whether the new brick there is an arbiter. */
  const places = new Map<string, boolean>();
  /** By the filesystem of the new bricks, and their source. */
  const comingBytes = new Map<string, Map<string, number>>();
  const moving = steps.slice(0, -1);
  while (moving.length > 0 && wholeRemoval(moving) === null) {
    const step = wholeReplacement(moving.slice(0, 3));
    const succession = step === null ? wholeSuccession(moving) : null;
    const own = exchangesOf(moving.splice(0, succession?.length ?? 3));
    const volume = own[0] && volumeById(cluster, own[0].volumeId);
    if (own[0] !== undefined && volume === undefined)
      return [broken(6, `the volume of ${brickSpec(own[0].old)} is unknown`)];
    const found = own
      .flatMap(({ old }) => (volume && findBrick(volume, old)) ?? [])
      .find(({ member }) => member.brick.peer === goal.peer);
    const isBack = own.some((one) => placeOf(one.new).host === goal.server);
    if (volume === undefined || (step ?? succession) === null || found === undefined || isBack) {
      const sentence =
        'a brick gets a directory, takes the place of an old one and is healed, or a new subvolume takes over from an old one, before the next';
      return [broken('form', sentence)];
    }
    const { name, id } = volume.volume;
    const besides = own.map((exchange) => {
      const added = placeOf(exchange.new);
      const place = diskKeyOf(added, cluster);
      const key = `${id} ${place}`;
      const isArbiter = findBrick(volume, exchange.old)?.member.brick.isArbiter === true;
      if (places.has(key) && !(isArbiter && places.get(key)))
        violations.push(broken(3, `two bricks of ${name} would share a filesystem on ${added.host}`));
      places.set(key, isArbiter);
      const source = (isArbiter ? undefined : sourceOf(volume, found, step === null)) ?? brickSpec(added);
      const coming = comingBytes.get(place) ?? new Map<string, number>();
      const bytes = Math.max(coming.get(source) ?? 0, bytesBrought(exchange, volume, step !== null));
      comingBytes.set(place, coming.set(source, bytes));
      return coming.values().reduce((sum, each) => sum + each) - bytes;
    });
    const context = { cluster, volume, policy: policyOf(name), leaving: goal.server, besides };
    if (step !== null) violations.push(...checkReplaceStep(step, context));
    if (succession !== null) violations.push(...checkSuccession(succession, context));
  }
  const left = cluster.volumes.flatMap(({ volume }) => {
    const moved = leavingBricks(steps.filter((step) => 'volumeId' in step && step.volumeId === volume.id));
    return volume.bricks.filter((brick) => brick.peer === goal.peer && !includesBrick(moved, brick));
  });
  return [
    ...violations,
    ...checkRemovals(moving, volumes, goal),
    ...left.map((brick) => broken(10, `${brickSpec(brick)} would stay on ${goal.server}`)),
  ];
}

/** The last moves may only remove a subvolume with a brick of the server, at most one from each of `volumes`. */
function checkRemovals(
  steps: readonly Step[],
  volumes: readonly ClusterVolume[],
  goal: GoalOf<'retire'>,
): Violation[] {
  if (steps.length === 0) return [];
  const removal = wholeRemoval(steps);
  const volume = volumes.find((each) => each.volume.id === removal?.start.volumeId);
  const isNeeded = volume?.volume.bricks.some(
    (brick) => brick.peer === goal.peer && includesBrick(removal?.start.bricks ?? [], brick),
  );
  if (removal === null || volume === undefined || !isNeeded)
    return [
      broken(
        'form',
        `a subvolume without a successor must have a brick on ${goal.server}, and leave after all other moves`,
      ),
    ];
  const others = volumes.filter((each) => each !== volume);
  return [...checkResumed(removal, volume), ...checkRemovals(steps.slice(removal.length), others, goal)];
}

/** The server that leaves must be the one of the goal, under the name that the pool uses for it. */
function checkLeaving(
  { server, peer, name }: StepOf<'detach-peer'>,
  { goal }: PlanFor<'retire'>,
  cluster: Cluster,
): Violation[] {
  const uuid = serverNamed(cluster, goal.server)?.gluster?.uuid;
  const isOther = uuid !== undefined && uuid !== goal.peer;
  const known = serverNamed(cluster, server)?.gluster?.peers.find((other) => other.uuid === peer);
  return [
    ...brokenIf(isOther, 'form', `${goal.server} is another peer than the goal says`),
    ...brokenIf(
      !known?.hostNames.includes(name),
      6,
      `${server} does not know the peer that leaves as ${name}`,
    ),
  ];
}
