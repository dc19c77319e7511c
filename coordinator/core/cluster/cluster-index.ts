// Indexes a cluster by key. The index is created on first use and kept for each cluster, because a Cluster is immutable.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Filesystem } from '../../../shared/model/filesystem.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Cluster, ClusterServer, ClusterSlot, ClusterVolume } from './cluster.ts';

interface ClusterIndex {
  readonly servers: ReadonlyMap<string, ClusterServer>;
  readonly volumes: ReadonlyMap<VolumeId, ClusterVolume>;
  /** By server, sorted by path. */
  readonly slots: ReadonlyMap<string, readonly ClusterSlot[]>;
}

/** The index of `cluster`; for duplicate keys the first entry counts. */
export const indexOf = memoize((cluster: Cluster): ClusterIndex => {
  const slots = new Map<string, ClusterSlot[]>();
  for (const slot of cluster.slots) {
    const group = slots.get(slot.server);
    if (group === undefined) slots.set(slot.server, [slot]);
    else group.push(slot);
  }
  return {
    servers: new Map([...cluster.servers].reverse().map((server) => [server.name, server])),
    volumes: new Map([...cluster.volumes].reverse().map((volume) => [volume.volume.id, volume])),
    slots,
  };
});

export function slotAt(cluster: Cluster, server: string, path: string): ClusterSlot | undefined {
  return indexOf(cluster)
    .slots.get(server)
    ?.find(({ slot }) => slot.path === path);
}

export function filesystemAt(cluster: Cluster, server: string, mountPoint: string): Filesystem | undefined {
  return indexOf(cluster)
    .servers.get(server)
    ?.filesystems.find((filesystem) => filesystem.mountPoint === mountPoint);
}
