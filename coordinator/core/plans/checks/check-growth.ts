// Checks whether a plan that expands a volume keeps the laws in the current cluster. It shares no code with placement, so it catches
// placement errors before anything is ordered.

import type { ServerName } from '../../../../shared/model/names.ts';
import { type BrickName, placeOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { isPlacing, type Step } from '../../../../shared/model/plan/step.ts';
import { isArbiterAt, subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { brickSpec, bricksOf, type ClusterVolume, serverNamed } from '../../cluster/cluster.ts';
import { whyNoInodesToBalance } from '../../gates/inode-room.ts';
import { closedHealGate } from '../../gates/volume-gates.ts';
import { assess } from '../../hazards/assess.ts';
import { poolOf } from '../../pool/pool.ts';
import type { PlanFor } from '../goal-rule.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { withoutSessions } from '../session-steps.ts';
import { checkAllowed, checkHostNames, checkZones, offeringServers } from './check-allowed.ts';
import { checkDisks } from './check-disks.ts';
import { checkFilesystemPlan } from './check-filesystem-plan.ts';
import { checkMove, checkThrottle, withoutOptionOff, withoutThrottle } from './check-move.ts';
import { checkSlot, earlierOnDisk, type SlotContext } from './check-slot.ts';
import { checkLimits, checkSpace, sizeWith } from './check-space.ts';
import { checkBrickCount, checkSteps } from './check-steps.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

type NewMember = BrickName & { readonly isArbiter: boolean };

/**
 * Every violation of a law by `plan` in `cluster` under `policy`; empty if it may run. Approval checks what depends on other plans or on
 * the need for a growth (law 2, limits.maxGrowthsPerDay, mode, target): goals/grow-goal.ts. The order of the bricks in a set is free,
 * except that the arbiter is last.
 */
export function checkGrowth(plan: PlanFor<'grow'>, context: SlotContext): Violation[] {
  if (plan.steps.every((step) => step.kind === 'grow-filesystem')) return checkFilesystemPlan(plan, context);
  const [addBrick, ...others] = plan.steps.filter((step) => step.kind === 'add-brick');
  if (addBrick === undefined || others.length > 0) {
    return [broken('form', 'a growth has exactly one add-brick step')];
  }
  const { cluster, policy } = context;
  const { volume, space } = context.volume;
  const all = withoutSessions(withoutThrottle(plan));
  const steps = all.at(-1)?.kind === 'prove-expansion' ? all.slice(0, -1) : all;
  const position = steps.indexOf(addBrick);
  const isPrepared = steps.slice(0, position).every(isPlacing);
  const bricks = addBrick.bricks.map(placeOf);
  const after = sizeWith(bricks, context);
  const violations = [
    ...checkSteps(plan, cluster),
    ...brokenIf(!isPrepared, 'form', 'only filesystems and directories are made before add-brick'),
    ...checkEnding(steps.slice(position + 1), context),
    ...checkBrickCount(volume, addBrick.brickCountBefore),
    ...checkThrottle(plan, () => policy.longWork.throttle),
    ...checkNewSubvolumes(plan, bricks, context, smallestDataBrick(context.volume)),
    ...checkHostNames(addBrick.bricks, context),
    ...checkSpace(plan, volume.name, space, after),
  ];
  if (space === null || after === null) return violations;
  return [
    ...violations,
    // A growth without more space uses up bricks, and the next growth would be planned at once.
    ...brokenIf(
      !(after.sizeBytes > space.sizeBytes),
      'form',
      `the plan would not make ${volume.name} larger`,
    ),
    ...checkLimits(volume.name, after, policy),
  ];
}

/**
 * Checks the steps after add-brick. If the policy moves files depending on the fill of the subvolumes, both endings are valid, because the
 * fill changes while a plan waits. Files do not move while some need a repair.
 */
function checkEnding(
  steps: readonly Step[],
  { cluster, volume, policy, isCancelled }: SlotContext,
): Violation[] {
  const kinds = withoutOptionOff(steps).map(({ kind }) => kind);
  const isAsked = policy.rebalance === 'data';
  const mayMove = isAsked || (policy.rebalance === 'layout' && policy.balance.mode === 'auto');
  // A check does not know the declaration. If that rules out a move, the approval refuses it.
  const hazards = assess({ state: { declaration: null, shares: [] }, cluster, volume });
  const [repair = null] = [...closedHealGate({ cluster, volume }), ...hazards.waits('move')];
  if (mayMove && kinds[0] === 'fix-layout' && kinds.at(-1) === 'rebalance') {
    if (isCancelled) return [];
    const sentence = `files of ${volume.volume.name} cannot be moved now: ${repair}`;
    return [...brokenIf(repair !== null, 'form', sentence), ...checkMove(steps, volume)];
  }
  const isReady =
    (repair ?? hazards.refusals('move')[0] ?? whyNoInodesToBalance(volume.subvolumes)) === null &&
    hazards.settings('move').length === 0;
  const isLayout = kinds.join() === 'fix-layout' && (isCancelled || !(isAsked && isReady));
  if (policy.rebalance === 'none' ? kinds.length === 0 : isLayout) return [];
  const end = kinds.join(' and ') || 'add-brick';
  const sentence = `the policy of ${volume.volume.name} now says rebalance "${policy.rebalance}", and the plan ends with ${end}`;
  return [broken('form', sentence)];
}

/** Checks the places of whole new subvolumes, of a volume that may be new itself. `likeBytes` is the size that data bricks have to match. */
export function checkNewSubvolumes(
  plan: Plan,
  bricks: readonly BrickName[],
  context: SlotContext,
  likeBytes: number | null,
): Violation[] {
  const { cluster, volume, policy } = context;
  const unknown = bricksOf(volume).filter(({ server, filesystem }) => server === null || filesystem === null);
  const wanted = { likeBytes, level: policy.level, pool: poolOf(cluster, volume) };
  const members = bricks.map(
    (brick, at): NewMember => ({ ...brick, isArbiter: isArbiterAt(volume.volume, at) }),
  );
  const earlier = earlierOnDisk(members, cluster);
  return [
    ...checkSets(bricks, context),
    ...checkAllowed(bricks, context),
    ...unknown.map(({ brick }) => broken(6, `the filesystem of ${brickSpec(brick)} is unknown`)),
    ...members.flatMap((brick, at) => {
      const besidesArbiters = brick.isArbiter ? (earlier[at]?.length ?? 0) : 0;
      return checkSlot({ ...wanted, brick, isArbiter: brick.isArbiter, besidesArbiters }, context);
    }),
    ...members.flatMap((brick, at) => checkSharing(brick, earlier[at] ?? [])),
    ...checkDisks(plan, bricks, cluster),
  ];
}

/** Checks law 3 for whole new subvolumes. The zone of the server `leaving` the pool does not count. */
export function checkSets(
  bricks: readonly BrickName[],
  context: VolumeInCluster,
  leaving?: ServerName,
): Violation[] {
  const { cluster, volume } = context;
  const size = subvolumeSize(volume.volume);
  if (bricks.length % size !== 0) {
    const sentence = `${bricks.length} bricks are not a multiple of the ${size} of a subvolume of ${volume.volume.name}`;
    return [broken('form', sentence)];
  }
  const sets = [...Map.groupBy(bricks, (_, index) => Math.floor(index / size)).values()];
  const together = sets.flatMap((set) => {
    // By peer UUID as well as by name: two names may belong to one server.
    const machines = new Set(set.map(({ host }) => serverNamed(cluster, host)?.gluster?.uuid ?? host));
    const sentence = `two bricks of one subvolume are on one server: ${set.map(brickSpec).join(', ')}`;
    return brokenIf(machines.size < set.length, 3, sentence);
  });
  const offering = offeringServers(poolOf(cluster, volume), context, leaving);
  return [...together, ...checkZones(sets, size, cluster, offering)];
}

/** In bytes; null if no size is known. */
function smallestDataBrick(volume: ClusterVolume): number | null {
  const sizes = bricksOf(volume).flatMap(({ brick, sizeBytes }) =>
    brick.isArbiter ? [] : (sizeBytes ?? []),
  );
  return sizes.length === 0 ? null : Math.min(...sizes);
}

/** Checks law 3 for a new brick and the `earlier` ones on its filesystem. */
function checkSharing(brick: NewMember, earlier: readonly NewMember[]): Violation[] {
  const other = earlier.findLast((each) => !each.isArbiter || !brick.isArbiter || each.path === brick.path);
  return other === undefined
    ? []
    : [
        broken(
          3,
          `${brickSpec(brick)} would share a filesystem with ${brickSpec(other)}, of the same volume`,
        ),
      ];
}
