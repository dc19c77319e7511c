// Writes the steps that replace a dead disk: each of its bricks is replaced and healed before the next. A new disk in its place is formatted
// first. With spare slots, the dead disk is released last, because it may still be readable.
import { whyNoPlaceForBricks } from '../../../../shared/model/declared/mount-rules.ts';
import type { Target } from '../../../../shared/model/plan/space-goals.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster } from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { isStillAttached } from '../../cluster/disks/former-disks.ts';
import { type BrickOfDisk, type DiskWithBricks, lostDisks } from '../../cluster/disks/lost-disks.ts';
import type { State } from '../../cluster/state.ts';
import { closedReplacementGates } from '../../gates/replacement-gates.ts';
import { whyUnsupported } from '../../gates/unsupported-volume.ts';
import type { Reservation } from '../../placement/placement-request.ts';
import { contextOf, policyOf } from '../../plans/policy-of.ts';
import { releaseStakes } from '../../plans/risks/disk-stakes.ts';
import { findBrick, sourceOf } from '../../redundancy/brick-in-set.ts';
import { planReplacement, type Replacement } from '../plan-replacement.ts';
import { candidatesOf, type RetiringBrick, takenBeside, takenBy } from '../plan-retirement.ts';
import { spaceWith } from '../space-with.ts';
import {
  afterFormat,
  declaredSuccessor,
  type FormatDisk,
  namedSuccessor,
  possibleSuccessors,
} from './new-disk.ts';
import type { Draft, NoDraft, RepairContext } from './repair.ts';

export function planDiskReplacement(context: RepairContext): Draft | NoDraft {
  const { cluster, finding, choices } = context;
  const disk = lostDisks(cluster).get(finding.subject);
  if (!disk?.isDead) return { refusal: `${finding.subject} is no longer reported as dead` };
  const offers = { device: possibleSuccessors(disk, cluster).map(({ device }) => device) };
  const { device, onto } = choices;
  const isInPlace = onto === undefined || (onto.server === disk.server.name && onto.slot === disk.mountPoint);
  if (!isInPlace && device !== undefined) return { refusal: 'use either --device or --onto', offers };
  const successor =
    device === undefined ? declaredSuccessor(disk, cluster) : namedSuccessor(disk, device, context);
  if (successor !== null && 'refusal' in successor) return { ...successor, offers };
  return { ...draftWith(isInPlace ? successor : null, disk, context), offers };
}

function draftWith(
  successor: FormatDisk | null,
  disk: DiskWithBricks,
  context: RepairContext,
): Draft | NoDraft {
  const { state, cluster, choices } = context;
  const { mountPoint } = disk;
  const server = disk.server.name;
  const bricks = disk.bricks.flatMap((brick) => {
    const found = findBrick(brick.volume, brick.member.brick);
    return found === undefined || whyKept(brick) !== null ? [] : { volume: brick.volume, found };
  });
  const { moves, formatted } =
    successor === null
      ? placeBricks(
          state,
          cluster,
          bricks,
          choices.onto === undefined ? null : { slot: null, ...choices.onto },
        )
      : placeBricks(state, afterFormat(cluster, successor), bricks, { server, slot: mountPoint });
  const left = [
    ...disk.bricks.flatMap((brick) => whyKept(brick) ?? []),
    ...moves.flatMap(({ steps, found, missing }) =>
      steps === null ? `${brickSpec(found.member.brick)} has no new place: ${missing}` : [],
    ),
  ];
  const placed = moves.filter(({ steps }) => steps !== null);
  const candidates = candidatesOf(moves);
  const last = placed.at(-1);
  if (last === undefined) {
    const hint = isStillAttached(disk)
      ? 'The old disk is still attached, and is never formatted: unlock it, or repair its filesystem with xfs_repair. Otherwise offer another slot'
      : `For a new disk in ${server}, name it with --device`;
    return {
      refusal: [...left.slice(0, 3), ...(successor === null && moves.length > 0 ? [hint] : [])].join('. '),
      candidates,
    };
  }
  const moving = placed.flatMap(({ steps }) => steps ?? []);
  const release = { kind: 'release-disk', server, mountPoint } as const;
  const volumes = [...new Set(placed.map(({ volume }) => volume))];
  const isFree = successor === null && left.length === 0 && whyNoPlaceForBricks(mountPoint) === null;
  const isKept = isFree && isLeftToOperator(release, moving, context);
  return {
    steps:
      successor === null
        ? [...moving, ...(isFree && !isKept ? [release] : [])]
        : [release, successor, ...moving],
    reasons: [
      ...(successor === null
        ? []
        : [
            `${successor.device} is formatted, and takes the place of the dead disk, whose content is not changed`,
            ...noteOnDeclaration(successor, context),
          ]),
      ...new Set(placed.flatMap(({ reasons }) => reasons.slice(1))),
      ...left,
      ...(isKept
        ? [
            `the old disk is not released, because it may only be locked or have other data: if it is dead, remove ${mountPoint} from /etc/fstab of ${server}, or disable its mount unit, before the next boot`,
          ]
        : []),
      ...volumes
        .filter(({ volume, subvolumes }) => volume.rebalance.taskId !== null && subvolumes.length > 1)
        .map(
          ({ volume }) =>
            `a fix-layout of ${volume.name} follows as a plan of its own, because gluster get-state fails without it; it may turn cluster.lookup-optimize off`,
        ),
    ],
    risks: placed.flatMap(({ risks = [] }) => risks),
    obstacles: placed.flatMap(({ volume, found }) => closedReplacementGates({ cluster, volume }, found)),
    before: spaceWith(cluster, volumes, []),
    after: spaceWith(formatted, volumes, moving),
    placement: { ...last.placement, candidates },
  };
}

/** The stored declaration follows the plan (declared/follow-steps.ts), but no file does. */
function noteOnDeclaration(step: FormatDisk, { state, cluster }: RepairContext): string[] {
  const { server, mountPoint, isUndeclared } = step;
  if (!isUndeclared || slotAt(cluster, server, mountPoint)?.slot.disk === undefined) return [];
  const disks = state.declaration?.cluster.servers.find(({ name }) => name === server)?.disks;
  return disks?.some(({ mount }) => mount === mountPoint)
    ? [
        'the new disk is declared instead of the old one; if you keep a cluster.toml, update it with mortar export',
      ]
    : [`/etc/mortar/agent.toml of ${server} still names the old disk: remove the key disk from that slot`];
}

/** A plan that may start by policy restores the copies, and leaves out a release that needs a choice. */
function isLeftToOperator(
  release: StepOf<'release-disk'>,
  steps: readonly Step[],
  { state, cluster, choices }: RepairContext,
): boolean {
  const isAutomatic = steps.every((step) => {
    if (step.kind !== 'replace-brick') return true;
    const { mode, replace } = policyOf(state, step.volume);
    return mode !== 'off' && replace.auto === 'on';
  });
  return (
    isAutomatic &&
    choices.onto === undefined &&
    releaseStakes(release, { cluster, state, steps }).some(({ losses }) => losses.length > 0)
  );
}

/** Why no slot would help the brick; null if one would. Such a brick must not hold back the others. */
function whyKept({ volume: { volume }, member }: BrickOfDisk): string | null {
  const kept = `${brickSpec(member.brick)} is not replaced`;
  if (volume.kind === 'distribute') return `${kept}, because no other brick has its files: keep the old disk`;
  return volume.status === 'started'
    ? whyUnsupported(volume)
    : `${kept}, because ${volume.name} is not started`;
}

/** Places each brick as if the previous ones had moved. `formatted` is the cluster with the blank disks that they take. */
function placeBricks(
  state: State,
  cluster: Cluster,
  bricks: readonly RetiringBrick[],
  onto: Target | null,
): { moves: (Replacement & RetiringBrick)[]; formatted: Cluster } {
  const earlier: Reservation[] = [];
  let formatted = cluster;
  const moves = bricks.map((brick) => {
    const { volume, found } = brick;
    const taken = takenBeside(earlier, sourceOf(volume, found));
    const move = planReplacement({ ...contextOf(state, formatted, volume), found, onto, taken });
    earlier.push(...takenBy(move, brick, false));
    formatted = (move.steps ?? [])
      .filter((step) => step.kind === 'format-disk')
      .reduce(afterFormat, formatted);
    return { ...move, ...brick };
  });
  return { moves, formatted };
}
