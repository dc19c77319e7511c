// The hosts that use a volume, including its own servers. A program that opens it on a server without a mount is missing: only the bricks can
// tell it from a daemon.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { connectionsIn } from './client-connections.ts';
import { clientsOf } from './lost-clients.ts';

export interface VolumeUser {
  /** Its address if it has no agent. */
  readonly name: string;
  /** Empty if they are unknown. */
  readonly mounts: string[];
}

/** Sorted by name. Connections to a multiplexed brick do not count, because they may belong to another volume. */
export function usersOf(cluster: Cluster, volume: ClusterVolume): VolumeUser[] {
  const connected = new Set(
    connectionsIn(volume).flatMap(({ addresses, isShared }) => (isShared ? [] : addresses)),
  );
  const isConnected = (address: string): boolean => connected.has(address) && !isLoopbackAddress(address);
  const clients = clientsOf(cluster, volume)
    .filter(({ addresses, mounts }) => mounts.length > 0 || addresses.some(isConnected))
    .map(({ name, mounts }) => ({ name, mounts: mounts.map(({ at }) => at) }));
  const servers = cluster.servers
    .filter(({ name, isFresh }) => isFresh && volume.knownBy.includes(name))
    .flatMap(({ name, state }) => {
      const own = (seen(state.report.sections.mounts) ?? []).filter(
        (mount) => mount.volume === volume.volume.name,
      );
      return own.length === 0 ? [] : { name, mounts: own.map(({ mountPoint }) => mountPoint) };
    });
  return sortedByText([...clients, ...servers], ({ name }) => name);
}
