// Finds the parts of a cluster by key. Each index is created on first use and kept, because a Cluster is immutable.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import type { Cluster, ClusterServer, ClusterSlot, ClusterVolume } from './cluster.ts';
import { collectChanged } from './collect-changed.ts';

/** The place of each name in `servers`. It is the same map while successive calls have the same names. */
export const placesByName = memoize((servers: readonly ClusterServer[]) => placesOf(namesOf(servers)));

const namesOf = collectChanged(({ name }: ClusterServer) => name);

const placesOf = memoize(
  (names: readonly ServerName[]): ReadonlyMap<ServerName, number> =>
    new Map(names.map((name, at) => [name, at])),
);

export const volumesById = memoize(
  ({ volumes }: Cluster): ReadonlyMap<VolumeId, ClusterVolume> =>
    new Map(volumes.map((each) => [each.volume.id, each])),
);

/** The slots of each server, sorted by path. */
export const slotsByServer = memoize(
  ({ slots }: Cluster): ReadonlyMap<string, readonly ClusterSlot[]> =>
    Map.groupBy(slots, ({ server }) => server),
);

export function slotAt(cluster: Cluster, server: string, path: string): ClusterSlot | undefined {
  return slotsByServer(cluster)
    .get(server)
    ?.find(({ slot }) => slot.path === path);
}
