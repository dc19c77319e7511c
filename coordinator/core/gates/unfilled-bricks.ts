// Finds new bricks that lack the files of their set. Pending heals do not show them if GlusterFS has forgotten the heal
// (execution/heal-rule.ts), and nothing restarts it after a replacement by hand or a cancelled plan.
import type { ClusterBrick } from '../cluster/cluster.ts';
import { listBricks } from '../cluster/wording.ts';

/**
 * The members of one set that have a dirty root directory and less than half the files of a member with a clean one. A smaller difference
 * can be normal: clients make the root dirty for moments, and the servers count at different times.
 */
export function unfilledBricks(set: readonly ClusterBrick[]): ClusterBrick[] {
  return set.filter(
    (member) =>
      member.seen?.isRootDirty === true &&
      set.some((other) => {
        const { count = 0, wanted = 0 } = lastCounted(member, other);
        return other.seen?.isRootDirty === false && 2 * count < wanted;
      }),
  );
}

/** Null if `unfilled` is empty. */
export function describeUnfilled(unfilled: readonly ClusterBrick[]): string | null {
  return unfilled.length === 0 ? null : `most files are not healed to ${listBricks(unfilled)} yet`;
}

/** The last part that was counted on both: on the brick, and on `other`. */
export function lastCounted({ seen: own }: ClusterBrick, { seen: other }: ClusterBrick) {
  const last = Math.min(own?.held?.length ?? 0, other?.held?.length ?? 0) - 1;
  return { count: own?.held?.[last], wanted: other?.held?.[last] };
}
