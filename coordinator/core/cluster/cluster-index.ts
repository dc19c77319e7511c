// Finds the slots of a server. The index is created on first use and kept, because a Cluster is immutable.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { Cluster, ClusterSlot } from './cluster.ts';

/** The slots of each server, sorted by path. */
export const slotsByServer = memoize(
  ({ slots }: Cluster): ReadonlyMap<string, readonly ClusterSlot[]> =>
    Map.groupBy(slots, ({ server }) => server),
);

export function slotsOfServer(cluster: Cluster, server: string): readonly ClusterSlot[] {
  return slotsByServer(cluster).get(server) ?? [];
}

/** Also the place of a disk that a plan is swapping, which no list of slots has. */
export function slotAt(cluster: Cluster, server: string, path: string): ClusterSlot | undefined {
  const isMeant = (each: ClusterSlot): boolean => each.server === server && each.slot.path === path;
  return slotsOfServer(cluster, server).find(isMeant) ?? cluster.swapPlaces.find(isMeant);
}
