// Which volumes use the disk of a slot: also through another slot or a directory outside all slots, or another dataset of its ZFS pool.
import { memoize } from '../../../shared/lib/memoize.ts';
import { diskOf } from '../../../shared/model/report/zfs-pool.ts';
import { bricksOf, type Cluster, type ClusterSlot } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
import type { Reservation } from './placement-request.ts';

export type PlannedBrick = Pick<Reservation, 'server' | 'mountPoint' | 'volume'>;

/** The volumes with a brick on the disk of `slot`, or with one among `planned`. */
export function volumesOnDisk(
  cluster: Cluster,
  slot: ClusterSlot,
  planned: readonly PlannedBrick[] = [],
): string[] {
  const key = keyOf(slot);
  const coming = planned.filter((brick) => {
    const own = brick.server === slot.server ? slotOf(cluster, brick) : undefined;
    return own !== undefined && keyOf(own) === key;
  });
  const present = volumesByDisk(cluster).get(key) ?? [];
  return [...new Set([...present, ...slot.bricks, ...coming].map(({ volume }) => volume))];
}

export function slotOf(cluster: Cluster, { server, mountPoint }: PlannedBrick): ClusterSlot | undefined {
  return slotsOfServer(cluster, server).find(({ slot }) => slot.mountPoint === mountPoint);
}

function keyOf({ server, slot, filesystem }: ClusterSlot): string {
  return `${server} ${filesystem === null ? slot.mountPoint : diskOf(filesystem)}`;
}

const volumesByDisk = memoize(({ volumes }: Cluster) => {
  const bricks = volumes.flatMap((each) =>
    bricksOf(each).flatMap(({ server, filesystem }) =>
      server && filesystem ? { key: `${server.name} ${diskOf(filesystem)}`, volume: each.volume.name } : [],
    ),
  );
  return Map.groupBy(bricks, ({ key }) => key);
});
