// The space that servers offer for bricks: the filesystems of their usable slots, each counted once.
import type { ServerName } from '../../../../shared/model/names.ts';
import { percentFree } from '../../../../shared/model/report/thin-pool.ts';
import { sumWithinPools, withinPool } from '../../../../shared/model/report/thin-space.ts';
import { type Cluster, type ClusterServer, type ClusterSlot, serverNamed } from '../cluster.ts';
import { slotsOfServer } from '../cluster-index.ts';

export interface ServerSpace {
  readonly sizeBytes: number;
  readonly freeBytes: number;
  /** The free space of the fullest filesystem, including those of bricks outside slots, in percent. */
  readonly leastFreePercent: number;
}

/** The total space of the servers called `names`; null if no usable slot is known. */
export function spaceOn(cluster: Cluster, names: readonly ServerName[]): ServerSpace | null {
  const space = spaceUnder(names.flatMap((name) => slotsOfServer(cluster, name)));
  const underBricks = names.flatMap((name) => serverNamed(cluster, name) ?? []).map(leastFreeUnderBricks);
  return space && { ...space, leastFreePercent: Math.min(space.leastFreePercent, ...underBricks) };
}

function leastFreeUnderBricks({ bricks, filesystems }: ClusterServer): number {
  const mountPoints = new Set(
    bricks.filter(({ hasVolumeId }) => hasVolumeId !== false).map(({ mountPoint }) => mountPoint),
  );
  const used = filesystems.filter(
    ({ mountPoint, sizeBytes }) => mountPoints.has(mountPoint) && sizeBytes > 0,
  );
  return Math.min(...used.flatMap((each) => withinPool(each) ?? []).map(percentFree));
}

/** The total space of the usable `slots`, with each filesystem and each thin pool once; null if there are none. */
export function spaceUnder(slots: readonly ClusterSlot[]): ServerSpace | null {
  const usable = slots.flatMap(({ server, slot, filesystem }) =>
    slot.problem === null && filesystem !== null ? { ...filesystem, server } : [],
  );
  if (usable.length === 0) return null;
  const filesystems = new Map(usable.map((each) => [`${each.server} ${each.deviceNumber}`, each]));
  const leastFreePercent = usable.reduce((least, each) => Math.min(least, percentFree(each)), 100);
  return { ...sumWithinPools(filesystems.values()), leastFreePercent };
}
