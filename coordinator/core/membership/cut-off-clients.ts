// Finds clients that are connected to only some bricks of a volume. A client needs all of them. The servers report the connections to
// their brick ports, so this also covers clients without an agent.
import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/brick.ts';
import type { ServerName, VolumeId } from '../../../shared/model/names.ts';
import { mostConnected } from '../../../shared/model/network.ts';
import { seen } from '../../../shared/model/section.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume.ts';
import { portOf } from '../cluster/brick-port.ts';
import { followKeys, type MissingSince } from '../cluster/brick-up.ts';
import type { Cluster, ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import { collectReported, type ReportedServer } from '../cluster/collect-reported.ts';
import { collectSubvolumes } from '../cluster/search-subvolumes.ts';
import { memoizeVolume } from '../cluster/volume-cache.ts';

/** The servers look up to half a minute apart, and take 40 s to notice that a client has died. */
export const cutOffLimitMs = 2 * minuteMs;

/** The bricks that each client misses, by its name, or by its address if it has no agent. */
export type MissedBricks = ReadonlyMap<string, readonly VolumeBrick[]>;

interface Connections {
  readonly brick: VolumeBrick;
  readonly server: ServerName;
  readonly addresses: readonly string[];
  /** With brick multiplexing, the addresses may belong to clients of other volumes. */
  readonly isShared: boolean;
}

/** By the newest reports, so it can include a client that is just mounting or unmounting. The mesh covers the servers themselves. */
export function missedBricks({ servers }: Cluster, volume: ClusterVolume): MissedBricks {
  return compareConnections(volume.volume, clientFinder(hostsAmong(servers)), connectionsIn(volume));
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

/** One for each client. Cached, because a new text must be hashed for each lookup. */
const keysOf = memoizeLast((missed: MissedBricks, id: VolumeId): readonly string[] =>
  [...missed.keys()].map((client) => `${id} ${client}`),
);

interface Host extends Pick<ReportedServer, 'name' | 'role'> {
  readonly addresses: readonly string[];
}

/** The name of the client with this address; null if it is no client on another machine. */
type ClientAt = (address: string) => string | null;

const hostsAmong = collectReported(({ name, role, report }: ReportedServer) => {
  const addresses = seen(report.sections.addresses);
  return addresses && toHost(addresses, name, role);
});

const toHost = memoizeLast(
  (addresses: readonly string[], name: ServerName, role: Host['role']): Host => ({ addresses, name, role }),
);

/** Several hosts have the same address in the network of their containers, such as 172.17.0.1. */
const clientFinder = memoize((hosts: readonly Host[]): ClientAt => {
  const owners = new Map<string, Host>();
  const localNetworks = new Set<string>();
  const networkOf = (address: string): string => address.replace(/\w+$/, '');
  for (const host of hosts) {
    for (const address of new Set(host.addresses)) {
      if (owners.has(address)) localNetworks.add(networkOf(address));
      owners.set(address, host);
    }
  }
  return (address) => {
    const owner = owners.get(address);
    if (owner !== undefined) return owner.role === 'server' ? null : owner.name;
    return localNetworks.size > 0 && localNetworks.has(networkOf(address)) ? null : address;
  };
});

const connectionsIn = collectSubvolumes(({ bricks }) => {
  const [first, ...others] = bricks.map(connectionsOf).filter((each) => each !== null);
  return first === undefined ? null : toList(first, ...others);
});

const toList = memoizeLast((first: Connections, ...others: readonly Connections[]) => [first, ...others]);

function connectionsOf(member: ClusterBrick): Connections | null {
  const { brick, server, seen: own, isUp } = member;
  const addresses = portOf(member)?.connected;
  if (isUp !== true || server === null || addresses === undefined) return null;
  const neighbours = bricksByPort(server.bricks).get(own?.port ?? null) ?? [];
  const isShared = neighbours.some(({ volumeId }) => volumeId !== own?.volumeId);
  return toConnections(brick, server.name, addresses, isShared);
}

const bricksByPort = memoize((bricks: readonly Brick[]) => Map.groupBy(bricks, ({ port }) => port));

/** The same object until a connection changes, so that beats cause no new comparison. */
const toConnections = memoizeLast(
  (brick: VolumeBrick, server: ServerName, addresses: readonly string[], isShared: boolean): Connections => ({
    brick,
    server,
    addresses,
    isShared,
  }),
);

const compareConnections = memoizeVolume(
  (_volume: Volume, clientAt: ClientAt, sets: readonly (readonly Connections[])[]): MissedBricks => {
    const clientsOf = ({ addresses }: Connections) => clientsAmong(addresses, clientAt);
    const all = sets.flat();
    const witnesses = all.filter(({ isShared }) => !isShared);
    const known = onSeveralServers(witnesses, clientsOf);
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

/** A container on a server uses another address for the bricks of that server, so one server proves nothing. */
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

const clientsAmong = memoizeLast(
  (addresses: readonly string[], clientAt: ClientAt): ReadonlySet<string> =>
    new Set(addresses.map(clientAt).filter((client) => client !== null)),
);
