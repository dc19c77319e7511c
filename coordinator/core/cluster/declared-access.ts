// The entries of auth.allow that follow from a declaration, and the way back from entries to the words of `allow`.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  type DeclaredCluster,
  type Machine,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import { entriesOfClient } from '../../../shared/model/volume/allowed-clients.ts';

/** The source of a server's connections to its own name, which Debian puts on the loopback. */
const loopback = '127.0.0.1';

/** glusterd, the self-heal daemons and quotas mount volumes too, and glusterd looks for its peers by name (allow-list.ts). */
export function entriesOfServers(servers: readonly Machine[]): string[] {
  return [loopback, ...servers.flatMap((server) => [...declaredAddressesOf(server), ...namesOf(server)])];
}

/** A declared host stands for its addresses, so that no brick has to look up its name. */
export function entriesOfClients(cluster: DeclaredCluster, clients: readonly string[]): string[] {
  const addresses = addressesByName(cluster);
  return clients.flatMap((client) => addresses.get(client) ?? entriesOfClient(client));
}

export const addressesByName = memoize(
  (cluster: DeclaredCluster): ReadonlyMap<string, readonly string[]> =>
    new Map(
      machinesOf(cluster).flatMap((machine) =>
        namesOf(machine).map((name) => [name, declaredAddressesOf(machine)]),
      ),
    ),
);

/** The hosts that are declared to mount the volume. */
export function mountHostsOf(cluster: DeclaredCluster, volume: string): string[] {
  return [
    ...new Set(
      mountsByVolume(cluster)
        .get(volume)
        ?.flatMap(({ on }) => on),
    ),
  ];
}

const mountsByVolume = memoize(({ mounts = [] }: DeclaredCluster) =>
  Map.groupBy(mounts, ({ volume }): string => volume),
);

/** The clients that have exactly these `entries`, in the `typed` words or by their declared names where possible. */
export function clientsWith(
  entries: ReadonlySet<string>,
  cluster: DeclaredCluster,
  typed: readonly string[] = [],
): string[] {
  const rest = new Set(entries);
  const words = [...typed, ...cluster.clients.map(({ name }) => name)].filter((client) => {
    const own = entriesOfClients(cluster, [client]);
    return own.every((entry) => entries.has(entry)) && own.filter((entry) => rest.delete(entry)).length > 0;
  });
  return [...words, ...[...rest].sort(compareText)];
}
