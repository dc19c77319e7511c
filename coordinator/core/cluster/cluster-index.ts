// Finds the parts of a cluster by key. Each index is created on first use and kept, because a Cluster is immutable.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import type { Cluster, ClusterServer, ClusterSlot, ClusterVolume } from './cluster.ts';
import { collectReported, type ReportedServer } from './collect-reported.ts';

/** The place of each name in `servers`. It is the same map while successive calls have the same names. */
export const placesByName = memoize((servers: readonly ClusterServer[]) => placesOf(namesOf(servers)));

const namesOf = collectReported(({ name }: ReportedServer) => name);

const placesOf = memoize(
  (names: readonly ServerName[]): ReadonlyMap<ServerName, number> =>
    new Map(names.map((name, at) => [name, at])),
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

/** The slots of one server, sorted by path. A binary search finds them, because an index would read the slots of all servers. */
export function slotsOfServer({ slots }: Cluster, server: string): readonly ClusterSlot[] {
  let [from, to] = [0, slots.length];
  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((slots[middle] as ClusterSlot).server < server) from = middle + 1;
    else to = middle;
  }
  while (slots[to]?.server === server) to += 1;
  return slots.slice(from, to);
}

export function slotAt(cluster: Cluster, server: string, path: string): ClusterSlot | undefined {
  return slotsOfServer(cluster, server).find(({ slot }) => slot.path === path);
}
