// The clients of each brick, from the connections that its server reports. A client has its name if it runs an agent, else its address.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { portOf } from '../cluster/brick-port.ts';
import type { Cluster, ClusterBrick, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';
import { bricksOf } from '../cluster/cluster.ts';
import { stableList } from '../cluster/stable-list.ts';

export interface Connections {
  readonly brick: VolumeBrick;
  readonly server: ServerName;
  readonly addresses: readonly string[];
  /** With brick multiplexing, the addresses may belong to clients of other volumes. */
  readonly isShared: boolean;
}

export interface Host extends Pick<ClusterServer, 'name' | 'role'> {
  readonly addresses: readonly string[];
}

/** The name of the client with this address; null if it is no client on another machine. */
export type ClientAt = (address: string) => string | null;

export function clientAtIn({ servers }: Cluster): ClientAt {
  return clientFinder(hostsAmong(servers));
}

/** A guess: the address without its last number. */
export function networkOf(address: string): string {
  return address.replace(/\w+$/, '');
}

export const hostsAmong = memoize((servers: readonly ClusterServer[]): readonly Host[] =>
  stableList(
    servers.flatMap(({ name, role, state }) => {
      const addresses = seen(state.report.sections.addresses);
      return addresses === null ? [] : toHost(addresses, name, role);
    }),
  ),
);

const toHost = memoize(
  (addresses: readonly string[], name: ServerName, role: Host['role']): Host => ({ addresses, name, role }),
);

/** Several hosts have the same address in the network of their containers, such as 172.17.0.1. */
const clientFinder = memoize((hosts: readonly Host[]): ClientAt => {
  const owners = new Map<string, Host>();
  const localNetworks = new Set<string>();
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

export const connectionsIn = memoize((volume: ClusterVolume): readonly Connections[] =>
  bricksOf(volume)
    .map(connectionsOf)
    .filter((each) => each !== null),
);

function connectionsOf(member: ClusterBrick): Connections | null {
  const { brick, server, seen: own, isUp } = member;
  const addresses = portOf(member)?.connected;
  if (isUp !== true || server === null || addresses === undefined) return null;
  const neighbours = bricksByPort(server.bricks).get(own?.port ?? null) ?? [];
  const isShared = neighbours.some(({ volumeId }) => volumeId !== own?.volumeId);
  return { brick, server: server.name, addresses, isShared };
}

const bricksByPort = memoize((bricks: readonly Brick[]) => Map.groupBy(bricks, ({ port }) => port));

export const clientsAmong = memoize(
  (addresses: readonly string[], clientAt: ClientAt): ReadonlySet<string> =>
    new Set(addresses.map(clientAt).filter((client) => client !== null)),
);
