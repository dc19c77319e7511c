// Finds the parts of a cluster by key. Each index is created on first use and kept, because a Cluster is immutable.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Cluster, ClusterServer, ClusterSlot, ClusterVolume } from './cluster.ts';

export const serversByName = memoize(
  (servers: readonly ClusterServer[]): ReadonlyMap<string, ClusterServer> =>
    new Map(servers.map((server) => [server.name, server])),
);

export const volumesById = memoize(
  ({ volumes }: Cluster): ReadonlyMap<VolumeId, ClusterVolume> =>
    new Map(volumes.map((each) => [each.volume.id, each])),
);

export const volumesByName = memoize(
  (volumes: readonly ClusterVolume[]): ReadonlyMap<string, readonly ClusterVolume[]> =>
    Map.groupBy(volumes, ({ volume }) => volume.name),
);

/** The slots of each server, sorted by path. */
export const slotsByServer = memoize(
  ({ slots }: Cluster): ReadonlyMap<string, readonly ClusterSlot[]> =>
    Map.groupBy(slots, ({ server }) => server),
);

export function slotsOfServer(cluster: Cluster, server: string): readonly ClusterSlot[] {
  return slotsByServer(cluster).get(server) ?? [];
}

export function slotAt(cluster: Cluster, server: string, path: string): ClusterSlot | undefined {
  return slotsOfServer(cluster, server).find(({ slot }) => slot.path === path);
}
