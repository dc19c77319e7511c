// Finds bricks that lack most files of their set. Pending heals do not show them if GlusterFS has forgotten the heal
// (execution/heal-rule.ts), or if a brick was wiped or added to a stopped volume.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import { brickKey, type MissingSince } from '../cluster/brick-up.ts';
import type { Cluster, ClusterBrick } from '../cluster/cluster.ts';
import { searchSubvolumes } from '../cluster/search-subvolumes.ts';
import { listBricks } from '../cluster/wording.ts';
import { toleratedLosses } from './brick-in-set.ts';

/** The servers count up to a minute apart, and a small volume can double in that time. */
export const unfilledLimitMs = 2 * minuteMs;

/** The unfilled members of one set. A dirty root directory marks a new brick, which counts at once. */
export function unfilledBricks(set: readonly ClusterBrick[]): ClusterBrick[] {
  return set.filter(
    (member) =>
      (member.staysUnfilled || member.seen?.isRootDirty) &&
      set.some((other) => holdsUnderHalf(member, other)),
  );
}

function holdsUnderHalf(member: ClusterBrick, other: ClusterBrick): boolean {
  const { count = 0, wanted = 0 } = lastCounted(member, other);
  return 2 * count < wanted;
}

/** Since when each brick of `cluster` has looked unfilled without a break. */
export function followUnfilled(since: MissingSince, { volumes, now }: Cluster): MissingSince {
  return Object.fromEntries(
    volumes.flatMap(suspectsIn).map((key) => [key, Math.min(since[key] ?? now, now)]),
  );
}

export function lastingUnfilled(since: MissingSince, now: number): string[] {
  return Object.entries(since).flatMap(([key, at]) => (now - at >= unfilledLimitMs ? key : []));
}

/** A brick that is down, or that waits for heals from `member`, may only have missed deletions. */
const suspectsIn = searchSubvolumes(({ bricks }, { id }) => {
  const isBehind = (member: ClusterBrick, other: ClusterBrick): boolean =>
    holdsUnderHalf(member, other) &&
    (member.staysUnfilled ?? (other.isUp === true && member.seen?.pendingHeals === 0));
  return bricks
    .filter((member) => bricks.some((other) => isBehind(member, other)))
    .map(({ brick }) => brickKey(id, brick));
});

/** Whether `bricks` of one set have all its files without the `unfilled` ones. */
export function hasAllFiles(
  volume: Volume,
  bricks: readonly ClusterBrick[],
  unfilled: readonly ClusterBrick[],
): boolean {
  return (
    toleratedLosses(
      volume,
      bricks.filter((member) => !unfilled.includes(member)),
    ) >= 0
  );
}

/** Null if `unfilled` is empty. */
export function describeUnfilled(unfilled: readonly ClusterBrick[]): string | null {
  if (unfilled.length === 0) return null;
  return `most files are missing on ${listBricks(unfilled)} (to see why: mortar health)`;
}

/** The last part that was counted on both: on the brick, and on `other`. */
export function lastCounted({ seen: own }: ClusterBrick, { seen: other }: ClusterBrick) {
  const last = Math.min(own?.held?.length ?? 0, other?.held?.length ?? 0) - 1;
  return { count: own?.held?.[last], wanted: other?.held?.[last] };
}
