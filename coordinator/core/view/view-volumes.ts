// Builds the volumes of a cluster from the reports of all glusterds. Bricks are matched with servers by peer UUID, not by host name,
// because a name may resolve to different machines. If no server has the UUID, the names that its peers use are matched instead.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import {
  dataBricksPerSubvolume,
  subvolumeSize,
  type Volume,
  type VolumeBrick,
} from '../../../shared/model/volume/volume.ts';
import { brickKey, isBrickUp, type PoolCondition } from '../cluster/brick-up.ts';
import type { ClusterBrick, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { brickSpace, unknownSpace } from '../cluster/space/brick-space.ts';
import { withPartOfPool } from '../cluster/space/share-pools.ts';
import { quotaOf } from '../cluster/space/volume-quota.ts';
import { fullestOf, mountedSpace, spaceOf, viewSubvolume } from '../cluster/space/volume-space.ts';
import { type MergedVolume, mergeVolumes } from '../cluster/volume-reports.ts';
import { type Owner, type Owners, placeOf } from './brick-places.ts';

/** All volumes that the glusterds of `servers` (sorted by name) know; sorted by name, then id. */
export function viewVolumes(
  servers: readonly ClusterServer[],
  owners: Owners,
  condition: PoolCondition,
): ClusterVolume[] {
  const merged = mergeVolumes(servers);
  const byName = Map.groupBy(merged, ({ volume }) => volume.name);
  const viewBricks = (volume: Volume): ClusterBrick[] =>
    volume.bricks.map((brick) => viewBrick(volume, brick, owners.get(brick.peer) ?? null, condition));
  return merged
    .map((each) => {
      const bricks = markUnproved(each.volume, viewBricks(each.volume), condition);
      return viewVolume(each, bricks, byName.get(each.volume.name)?.length === 1);
    })
    .sort((a, b) => compareText(a.volume.name, b.volume.name) || compareText(a.volume.id, b.volume.id));
}

function markUnproved(
  { id }: Volume,
  bricks: readonly ClusterBrick[],
  { unfilled = [], rebuilding = [], unchecked = [] }: PoolCondition,
): readonly ClusterBrick[] {
  if (![unfilled, rebuilding, unchecked].some((keys) => keys.some((key) => key.startsWith(id))))
    return bricks;
  return bricks.map((member) => ({
    ...member,
    ...(unfilled.includes(brickKey(id, member.brick)) && { staysUnfilled: true }),
    ...(rebuilding.includes(brickKey(id, member.brick)) && { isRebuilding: true }),
    ...(unchecked.includes(brickKey(id, member.brick)) && { isUnchecked: true }),
  }));
}

function viewVolume(
  { volume, knownBy, isConsistent }: MergedVolume,
  bricks: readonly ClusterBrick[],
  hasOwnName: boolean,
): ClusterVolume {
  const size = subvolumeSize(volume);
  const subvolumes = Array.from({ length: size < 1 ? 0 : Math.floor(bricks.length / size) }, (_, index) =>
    viewSubvolume(index, bricks.slice(index * size, (index + 1) * size), dataBricksPerSubvolume(volume)),
  );
  const isWhole = subvolumes.length * size === volume.bricks.length;
  const quota = quotaOf(volume, subvolumes);
  return {
    volume,
    knownBy,
    isConsistent: isWhole && hasOwnName && isConsistent,
    subvolumes,
    fullest: fullestOf(subvolumes),
    space: spaceOf(volume, subvolumes),
    quota,
    mounted: mountedSpace(volume, subvolumes, quota),
  };
}

function viewBrick(
  volume: Volume,
  brick: VolumeBrick,
  owner: Owner | null,
  condition: PoolCondition,
): ClusterBrick {
  const place = placeOf(volume, brick, owner);
  const others = bricksByPeer(volume).get(brick.peer) ?? [];
  const neighbours = others.length === 1 ? null : others.map((other) => placeOf(volume, other, owner));
  const filesystem = neighbours === null ? place.filesystem : withPartOfPool(place, neighbours);
  // Arbiters, and any bricks of a manually created volume, may be on one filesystem and share its space.
  const sharedBy =
    neighbours?.filter((other) => other.filesystem?.deviceNumber === filesystem?.deviceNumber).length ?? 1;
  return {
    ...place,
    filesystem,
    ...((filesystem && brickSpace(volume, filesystem, sharedBy)) ?? unknownSpace),
    inodesFree: filesystem?.inodes ? filesystem.inodesFree : null,
    sharedBy,
    isUp: isBrickUp(volume.id, place, owner?.isDead === true, condition),
  };
}

const bricksByPeer = memoize(
  ({ bricks }: Volume): ReadonlyMap<PeerUuid, readonly VolumeBrick[]> =>
    Map.groupBy(bricks, ({ peer }) => peer),
);

/** The servers of the volume's bricks, each once, sorted by name, without bricks on unknown servers. */
export function serversOf(volume: ClusterVolume): ClusterServer[] {
  const servers = new Set<ClusterServer>();
  for (const { bricks } of volume.subvolumes) {
    for (const { server } of bricks) if (server !== null) servers.add(server);
  }
  return sortedByText(servers, ({ name }) => name);
}
