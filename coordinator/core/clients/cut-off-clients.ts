// Finds clients that are connected to only some bricks of a volume. A client needs all of them. The servers report the connections to
// their brick ports, so this also covers clients without an agent.
import { memoize } from '../../../shared/lib/memoize.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import { mostConnected } from '../../../shared/model/report/network.ts';
import type { VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { followKeys, type MissingSince } from '../cluster/brick-up.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import {
  type ClientAt,
  type Connections,
  clientAtIn,
  clientsAmong,
  connectionsIn,
  type Host,
  hostsAmong,
  networkOf,
} from './client-connections.ts';

/** The servers look up to half a minute apart, and take 40 s to notice that a client has died. */
export const cutOffLimitMs = 2 * minuteMs;

/** The bricks that each client misses, by its name, or by its address if it has no agent. */
export type MissedBricks = ReadonlyMap<string, readonly VolumeBrick[]>;

/** By the newest reports, so it can include a client that is just mounting or unmounting. The mesh covers the servers themselves. */
export function missedBricks(cluster: Cluster, volume: ClusterVolume): MissedBricks {
  return compareConnections(volume, clientAtIn(cluster), hostsAmong(cluster.servers));
}

/** Since when each client has missed a brick of a volume without a break. */
export function followCutOff(before: MissingSince, cluster: Cluster): MissingSince {
  const { now, volumes } = cluster;
  const keys = volumes.flatMap((volume) => keysOf(missedBricks(cluster, volume), volume.volume.id));
  return followKeys(before, keys, now);
}

/** The part of `missedBricks` that has lasted for `cutOffLimitMs`. */
export function lastingMissed(since: MissingSince, cluster: Cluster, volume: ClusterVolume): MissedBricks {
  const missed = missedBricks(cluster, volume);
  const hasLasted = keysOf(missed, volume.volume.id).map(
    (key) => cluster.now - (since[key] ?? cluster.now) >= cutOffLimitMs,
  );
  return new Map([...missed].filter((_, at) => hasLasted[at]));
}

/** One for each client. */
function keysOf(missed: MissedBricks, id: VolumeId): readonly string[] {
  return [...missed.keys()].map((client) => `${id} ${client}`);
}

const compareConnections = memoize(
  (volume: ClusterVolume, clientAt: ClientAt, hosts: readonly Host[]): MissedBricks => {
    const clientsOf = ({ addresses }: Connections) => clientsAmong(addresses, clientAt);
    const all = connectionsIn(volume);
    if (new Set(all.map((each) => clientsOf(each).size)).size < 2) return new Map();
    const witnesses = all.filter(({ isShared }) => !isShared);
    const known = onSeveralServers(witnesses, clientsOf).union(otherMachines(witnesses, clientsOf, hosts));
    const most = witnesses
      .map(clientsOf)
      .reduce(
        (count, clients) =>
          clients.size > count ? Math.max(count, clients.intersection(known).size) : count,
        0,
      );
    // A client with several addresses is on each brick under one of them, so the numbers are equal. A full list may be cut short.
    const short = all.filter((each) => clientsOf(each).size < most && each.addresses.length < mostConnected);
    const gaps = short.flatMap((each) =>
      [...known.difference(clientsOf(each))].map((client) => ({ client, brick: each.brick })),
    );
    return new Map(
      [...Map.groupBy(gaps, ({ client }) => client)].map(([client, own]) => [
        client,
        own.map(({ brick }) => brick),
      ]),
    );
  },
);

/** The clients that cannot be containers of the server that sees them: they have an agent, or are in a network of another server. */
function otherMachines(
  all: readonly Connections[],
  clientsOf: (connections: Connections) => ReadonlySet<string>,
  hosts: readonly Host[],
): ReadonlySet<string> {
  const names = new Set<string>(hosts.map(({ name }) => name));
  const servers = hosts.filter(({ name }) => all.some(({ server }) => server === name));
  const places = servers.flatMap(({ name, addresses }) => addresses.map((address) => ({ name, address })));
  const byNetwork = Map.groupBy(places, ({ address }) => networkOf(address));
  return new Set(
    all.flatMap((each) =>
      [...clientsOf(each)].filter(
        (client) =>
          names.has(client) || byNetwork.get(networkOf(client))?.some(({ name }) => name !== each.server),
      ),
    ),
  );
}

/** A container on a server uses another address for the bricks of that server, so one server proves nothing about an unknown address. */
function onSeveralServers(
  all: readonly Connections[],
  clientsOf: (connections: Connections) => ReadonlySet<string>,
): ReadonlySet<string> {
  const firstServers = new Map<string, ServerName>();
  const found = new Set<string>();
  for (const each of all) {
    for (const client of clientsOf(each)) {
      if (found.has(client)) continue;
      if ((firstServers.get(client) ?? each.server) === each.server) firstServers.set(client, each.server);
      else found.add(client);
    }
  }
  return found;
}
