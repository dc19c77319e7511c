// Finds new bricks that lack the files of their set. Pending heals do not show them if GlusterFS has forgotten the heal
// (execution/heal-rule.ts), and nothing restarts it after a replacement by hand or a cancelled plan.
import type { Volume } from '../../../shared/model/volume.ts';
import type { ClusterBrick } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';
import { toleratedLosses } from '../membership/brick-in-set.ts';

/**
 * The members of one set that have a dirty root directory and less than half the files of another member. A smaller difference
 * can be normal: clients make the root dirty for moments, and the servers count at different times.
 */
export function unfilledBricks(set: readonly ClusterBrick[]): ClusterBrick[] {
  return set.filter(
    (member) =>
      member.seen?.isRootDirty === true &&
      set.some((other) => {
        const { count = 0, wanted = 0 } = lastCounted(member, other);
        return 2 * count < wanted;
      }),
  );
}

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
