// Who must reach the ports that the bricks of a server may get: all servers of its pool, and the clients of the volume.
import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { nearestAddress } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { BrickRange } from '../../../shared/model/mesh/port-check.ts';
import type { HostName } from '../../../shared/model/names.ts';
import { placeOf } from '../../../shared/model/plan/brick-name.ts';
import { newBricksOf, type StepWith } from '../../../shared/model/plan/step.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { clientAtIn, connectionsIn } from '../clients/client-connections.ts';
import {
  type Cluster,
  type ClusterServer,
  type ClusterVolume,
  onlineServers,
  serverNamed,
  volumeById,
} from '../cluster/cluster.ts';
import { type PoolMember, poolWith } from '../pool/pool.ts';

export interface Client {
  /** Its address if it has no agent. */
  readonly name: string;
  /** Those with which it reaches the bricks. */
  readonly addresses: readonly string[];
  /** Null unless its agent is online, and checks ports. */
  readonly prober: ClusterServer | null;
}

export interface PortNeed {
  readonly target: ClusterServer;
  readonly host: HostName;
  /** The number of bricks that it gets. */
  readonly adding: number;
  /** The online servers of the pool, including `target`. */
  readonly servers: readonly ClusterServer[];
  readonly clients: readonly Client[];
}

/** The way out for a network in which the check cannot succeed. */
export const checkOption = 'user.mortar-check-ports';

export function arePortsChecked({ volume }: ClusterVolume): boolean {
  return isOptionOn(volume, checkOption, true);
}

export function checksPorts({ isFresh, state }: ClusterServer): boolean {
  return isFresh && state.report.portChecks !== undefined;
}

/** Undefined while glusterd does not run. */
export function rangeOf({ state }: ClusterServer): BrickRange | undefined {
  return seen(state.report.sections.ports)?.find(({ brickRange }) => brickRange)?.brickRange;
}

export function isCheckable({ target }: PortNeed): boolean {
  return checksPorts(target) && rangeOf(target) !== undefined;
}

export function onlineAmong(members: readonly PoolMember[]): ClusterServer[] {
  return members.flatMap(({ server }) => (server?.isFresh === true ? server : []));
}

/** One for each host of the new bricks. */
export function needsOfStep(step: StepWith<'isAdding'>, cluster: Cluster): PortNeed[] {
  const volume = step.kind === 'create-volume' ? undefined : volumeById(cluster, step.volumeId);
  const uuid = serverNamed(cluster, step.server)?.gluster?.uuid;
  if (uuid === undefined || (volume !== undefined && !arePortsChecked(volume))) return [];
  const servers = onlineAmong(poolWith(cluster, uuid));
  const clients = volume === undefined ? [] : clientsUsing(volume, cluster);
  return [...Map.groupBy(newBricksOf(step), ({ host }) => host)].flatMap(([host, bricks]) => {
    const target = servers.find(({ name }) => bricks.some((brick) => placeOf(brick).host === name));
    return target === undefined ? [] : { target, host, adding: bricks.length, servers, clients };
  });
}

/** The hosts outside of the pool that use `volume`. */
export function clientsUsing(volume: ClusterVolume, cluster: Cluster): Client[] {
  const clientAt = clientAtIn(cluster);
  const connections = connectionsIn(volume);
  const seenBy = new Map<string, Set<string>>();
  for (const { server, addresses } of connections)
    for (const address of addresses) seenBy.set(address, (seenBy.get(address) ?? new Set()).add(server));
  // An address that only one of several servers sees may be that of a container on it.
  const least = Math.min(2, new Set(connections.map(({ server }) => server)).size);
  const addresses = [...seenBy]
    .filter(([address, servers]) => servers.size >= least && !isLoopbackAddress(address))
    .map(([address]) => address);
  const clients = Map.groupBy(addresses, clientAt);
  // A new mount is reported before its connections. Volumes of different pools can have the same name.
  for (const { client, brick } of mountsByVolume(cluster).get(volume.volume.name) ?? []) {
    if (clients.has(client.name) || !volume.knownBy.some((name) => hasAddress(cluster, name, brick)))
      continue;
    const address = nearestAddress(addressesOf(client), brick);
    clients.set(client.name, address === null ? [] : [address]);
  }
  return [...clients].flatMap(([name, own]) => {
    if (name === null) return [];
    const agent = serverNamed(cluster, name);
    return { name, addresses: own, prober: agent !== undefined && checksPorts(agent) ? agent : null };
  });
}

export function addressesOf({ state }: ClusterServer): readonly string[] {
  return seen(state.report.sections.addresses) ?? [];
}

function hasAddress(cluster: Cluster, name: string, address: string): boolean {
  const server = serverNamed(cluster, name);
  return server !== undefined && addressesOf(server).includes(address);
}

const mountsByVolume = memoize((cluster: Cluster) => {
  const mounts = onlineServers(cluster)
    .filter(({ role }) => role !== 'server')
    .flatMap((client) =>
      (seen(client.state.report.sections.mounts) ?? []).flatMap(({ volume, connections }) =>
        connections === undefined ? [] : { client, volume, brick: connections.brick },
      ),
    );
  return Map.groupBy(mounts, ({ volume }) => volume);
});

/** The hosts that can answer an inquiry about `need`. */
export function probersOf({ servers, clients }: PortNeed): ClusterServer[] {
  return [...new Set([...servers.filter(checksPorts), ...clients.flatMap(({ prober }) => prober ?? [])])];
}
