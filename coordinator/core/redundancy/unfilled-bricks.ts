// Finds bricks that lack most files of their set. Pending heals do not show them if GlusterFS has forgotten the heal
// (execution/heal-rule.ts), or if a brick was wiped or added to a stopped volume.

import { minuteMs } from '../../../shared/lib/time.ts';
import { estimateFiles } from '../../../shared/model/report/brick.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { followBricks, type MissingSince } from '../cluster/brick-up.ts';
import type { Cluster, ClusterBrick, ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { toleratedLosses } from './brick-in-set.ts';
import { describeCrashed } from './crashed-bricks.ts';

/** The servers count up to a minute apart, and a small volume can double in that time. */
export const unfilledLimitMs = 2 * minuteMs;

/** Leftovers of deleted files can cause a smaller difference. */
const leastMissing = 8;

/** The unfilled members of one set. A new brick, whose root directory is dirty, and an emptied one count at once. */
export function unfilledBricks(set: readonly ClusterBrick[]): ClusterBrick[] {
  // A brick that is down may only have missed deletions.
  const isReference = ({ isUp, seen }: ClusterBrick) => isUp === true || seen?.isRootDirty === false;
  return set.filter(
    (member) =>
      (member.staysUnfilled || member.seen?.isRootDirty || member.seen?.isRootEmpty) &&
      set.some((other) => isReference(other) && holdsUnderHalf(member, other)),
  );
}

export function holdsUnderHalf(member: ClusterBrick, other: ClusterBrick): boolean {
  const { count = 0, wanted = 0 } = lastCounted(member, other);
  return 2 * count < wanted;
}

/** How much of the files of its set the brick has, from 0 to 1; null if unknown. */
export function filledShare(member: ClusterBrick, set: readonly ClusterBrick[]): number | null {
  const pending = Math.max(...set.map(({ seen }) => seen?.pendingHeals ?? 0));
  const shares = set.flatMap((other) => {
    const { count, wanted = 0 } = lastCounted(member, other);
    if (other === member || count === undefined || wanted === 0) return [];
    // A heal first creates the files of a directory empty. They are pending until their content has arrived.
    return Math.max(0, Math.min(1, count / wanted) - pending / estimateFiles(other.seen?.held ?? []));
  });
  return shares.length === 0 ? null : Math.min(...shares);
}

/** Since when each brick of `cluster` has looked unfilled without a break. */
export function followUnfilled(since: MissingSince, cluster: Cluster): MissingSince {
  return followBricks(since, cluster, behindIn);
}

export function lastingUnfilled(since: MissingSince, now: number): string[] {
  return Object.entries(since).flatMap(([key, at]) => (now - at >= unfilledLimitMs ? key : []));
}

/** The subvolumes that may have an unfilled brick. */
export function unevenSets({ subvolumes }: ClusterVolume): Subvolume[] {
  return subvolumes.filter(({ bricks }) =>
    bricks.some((member) => member.staysUnfilled || bricks.some((other) => holdsUnderHalf(member, other))),
  );
}

function behindIn(volume: ClusterVolume): ClusterBrick[] {
  return unevenSets(volume).flatMap(({ bricks }) =>
    bricks.filter((member) =>
      member.staysUnfilled ? !hasCaughtUp(member, bricks) : isBehind(member, bricks),
    ),
  );
}

/** A fuller brick may only have missed deletions: while it is down, before its heal, or in a power failure. So a single one must be far ahead. */
function isBehind(member: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const isAhead = (other: ClusterBrick, factor: number): boolean => {
    const { count = 0, wanted = 0 } = lastCounted(member, other);
    return other.isUp === true && wanted > factor * count && wanted >= count + leastMissing;
  };
  if (member.seen?.pendingHeals !== 0) return false;
  const ahead = set.filter((other) => isAhead(other, 2));
  return ahead.length >= 2 || ahead.some((other) => !other.brick.isArbiter && isAhead(other, 10));
}

/** Only a comparison proves it. */
function hasCaughtUp(member: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const counted = set.filter((other) => other !== member && lastCounted(member, other).count !== undefined);
  return counted.length > 0 && !counted.some((other) => holdsUnderHalf(member, other));
}

/** Whether `bricks` of one set have all its files without the `excluded` ones. */
export function hasAllFiles(
  volume: Volume,
  bricks: readonly ClusterBrick[],
  excluded: readonly ClusterBrick[],
): boolean {
  return (
    toleratedLosses(
      volume,
      bricks.filter((member) => !excluded.includes(member)),
    ) >= 0
  );
}

/** Null if `unfilled` is empty. */
export function describeUnfilled(unfilled: readonly ClusterBrick[]): string | null {
  if (unfilled.length === 0) return null;
  return `most files are missing on ${listBricks(unfilled)} (to see why: mortar health)`;
}

/** The members of `set` that are unfilled, or whose rebuild has not ended. */
export function incompleteBricks(set: readonly ClusterBrick[]): ClusterBrick[] {
  const unfilled = unfilledBricks(set);
  return set.filter((member) => member.isRebuilding || unfilled.includes(member));
}

/** Why some `bricks` of `set` are no copies even without pending heals, in one sentence; null if all may be. */
export function whyUnproved(set: readonly ClusterBrick[], bricks = set): string | null {
  const rebuilding = bricks.filter((member) => member.isRebuilding);
  return (
    describeUnfilled(unfilledBricks(set).filter((member) => bricks.includes(member))) ??
    (rebuilding.length > 0 ? `${listBricks(rebuilding)} must be rebuilt first` : describeCrashed(bricks))
  );
}

/** The last part that was counted on both: on the brick, and on `other`. */
export function lastCounted({ seen: own }: ClusterBrick, { seen: other }: ClusterBrick) {
  const last = Math.min(own?.held?.length ?? 0, other?.held?.length ?? 0) - 1;
  const isEmptied = own?.isRootEmpty === true && other?.isRootEmpty === false;
  return last < 0 ? {} : { count: isEmptied ? 0 : own?.held?.[last], wanted: other?.held?.[last] };
}
