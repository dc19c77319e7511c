// Follows rebuilds that no plan watches: after a replacement by hand, or a plan that has ended early. Only their beginning is visible in
// the reports. Later they look like any other heal, so they are remembered.
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';
import { brickKey, followBricks, type MissingSince } from '../cluster/brick-up.ts';
import type { Cluster, ClusterBrick } from '../cluster/cluster.ts';
import { holdsUnderHalf } from '../redundancy/unfilled-bricks.ts';
import { isBehind } from './count-copies.ts';
import { healBacklog } from './heal-backlog.ts';
import { withoutDeadEnds } from './marks-of-dead.ts';

/** Updates `before` with the bricks that are being rebuilt in `cluster`, and removes those that are healed. */
export function followRebuilds(before: MissingSince, cluster: Cluster): MissingSince {
  return followBricks(before, cluster, ({ volume: { id, kind }, subvolumes }) =>
    subvolumes.flatMap(({ bricks }) =>
      bricks.filter((member) => {
        if (member.isUp !== true) return member.isRebuilding && brickKey(id, member.brick) in before;
        return member.staysUnfilled || (member.isRebuilding ? goesOn : begins)(kind, member, bricks);
      }),
    ),
  );
}

/** The counts alone can be from different moments. A dispersed brick has no mark that shows it as new. */
function begins(kind: VolumeKind, member: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const mayBeNew = kind === 'disperse' || member.seen?.isRootDirty === true;
  return mayBeNew && set.some((other) => holdsUnderHalf(member, other)) && isBehind(kind, member, set);
}

function goesOn(kind: VolumeKind, member: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const up = set.filter(({ isUp }) => isUp === true).map(withoutDeadEnds);
  const backlog = healBacklog(kind, up, up.length < set.length);
  return backlog.length > 0 || up.some((other) => holdsUnderHalf(member, other));
}
