// Finds clients that use a volume without a connection to any glusterd of its pool, for example because theirs was retired. They work until
// the bricks change. They miss that change, and then lose writes without an error.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { GlusterMount } from '../../../shared/model/report/gluster-mount.ts';
import { mostConnected } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { isOptionOn, type Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { onlineServers } from '../cluster/cluster.ts';
import type { ReportingMember } from '../cluster/members.ts';
import { listed } from '../cluster/wording.ts';
import { membersListedBy, reportingMembersOf } from '../pool/pool.ts';
import {
  type ClientAt,
  clientAtIn,
  clientsAmong,
  connectionsIn,
  hostsAmong,
  networkOf,
} from './client-connections.ts';

/** Operators turn it off if clients reach glusterd through a load balancer, which looks the same as a retired server. */
export function areClientsChecked({ volume }: ClusterVolume): boolean {
  return isOptionOn(volume, 'user.mortar-check-clients', true);
}

/** The stranded clients of `volume` in one sentence; null if none is known. It can name a client that is just connecting. */
export function whyStranded(cluster: Cluster, volume: ClusterVolume): string | null {
  if (!areClientsChecked(volume)) return null;
  const clientAt = clientAtIn(cluster);
  const clients = onAllBricks(volume, clientAt);
  const mounts = mountsByVolume(cluster).get(volume.volume.name);
  if (clients.size === 0 && mounts === undefined) return null;
  const pool = viewPool(reportingMembersOf(cluster, volume), cluster);
  return pool && describeStranded(volume.volume, pool, clients, mounts);
}

function describeStranded(
  { name }: Volume,
  pool: Pool,
  clients: ReadonlySet<string>,
  mounts: readonly HostMount[] | undefined,
): string | null {
  const stranded = mounts?.filter((mount) => isStranded(mount, pool)) ?? [];
  const others = withoutGlusterd(clients, pool).filter(
    (client) => !stranded.some(({ host }) => host === client),
  );
  const all = [...stranded.map(({ host, mountPoint }) => `${host}:${mountPoint}`), ...others].sort(
    compareText,
  );
  if (all.length === 0) return null;
  return `${listed(all)} ${all.length === 1 ? 'is' : 'are'} not connected to any glusterd of the pool, and can lose writes if the bricks of ${name} change`;
}

function isStranded({ host, connections }: HostMount, pool: Pool): boolean {
  const isOfPool = (address: string) =>
    isLoopbackAddress(address) ? pool.names.has(host) : pool.addresses.has(address);
  const clients = connections === undefined ? [] : [connections, ...(connections.earlier ?? [])];
  return clients.some(({ brick, glusterd }) => isOfPool(brick) && (glusterd === null || !isOfPool(glusterd)));
}

/** Nothing is certain if a client may reach glusterd with an address in another network. */
function withoutGlusterd(clients: ReadonlySet<string>, { served, formerPeers }: Pool): string[] {
  if (served === null || clients.isSubsetOf(served)) return [];
  const networks = [...served.difference(clients).difference(formerPeers)].filter(isAddress).map(networkOf);
  return [...clients.difference(served)].filter(
    (client) => !isAddress(client) || networks.every((network) => network === networkOf(client)),
  );
}

const isAddress = (client: string): boolean => normalizeAddress(client) !== null;

/** Clients that miss bricks have their own finding. An address that only one server sees may be that of a container on it. */
function onAllBricks(volume: ClusterVolume, clientAt: ClientAt): ReadonlySet<string> {
  const bricks = connectionsIn(volume).filter(({ isShared }) => !isShared);
  if (bricks.every(({ server }) => server === bricks[0]?.server)) return new Set();
  return bricks
    .map(({ addresses }) => clientsAmong(addresses, clientAt))
    .reduce((a, b) => (a.isSubsetOf(b) ? a : a.intersection(b)));
}

interface HostMount extends GlusterMount {
  readonly host: ServerName;
}

const mountsByVolume = memoize((cluster: Cluster): ReadonlyMap<string | null, readonly HostMount[]> => {
  const mounts = onlineServers(cluster).flatMap(({ name, state }) =>
    (seen(state.report.sections.mounts) ?? []).map((mount) => ({ ...mount, host: name })),
  );
  return Map.groupBy(mounts, ({ volume }) => volume);
});

interface Pool {
  readonly names: ReadonlySet<ServerName>;
  readonly addresses: ReadonlySet<string>;
  /** The clients of all its glusterds; null if a list is missing or may be cut short. */
  readonly served: ReadonlySet<string> | null;
  /** The hosts that are connected to every glusterd, as a detached one still is. */
  readonly formerPeers: ReadonlySet<string>;
}

/** Null unless every glusterd runs and is reported: a client may be waiting for one of them. */
const viewPool = memoize((members: readonly ReportingMember[], cluster: Cluster): Pool | null => {
  const names = new Set(members.filter(({ isFresh }) => isFresh).map(({ name }) => name));
  const servers = hostsAmong(cluster.servers).filter(({ name }) => names.has(name));
  if (members.some(({ gluster }) => membersListedBy(gluster).size > servers.length)) return null;
  const lists = cluster.servers
    .filter(({ name }) => names.has(name))
    .flatMap(({ state }) => {
      const connected = seen(state.report.sections.ports)?.find(
        (port) => port.process === 'glusterd',
      )?.connected;
      return connected === undefined || connected.length >= mostConnected
        ? []
        : clientsAmong(connected, clientAtIn(cluster));
    });
  const served = new Set(lists.flatMap((clients) => [...clients]));
  return {
    names,
    addresses: new Set(servers.flatMap(({ addresses }) => addresses)),
    served: lists.length === servers.length ? served : null,
    formerPeers: lists.reduce((a, b) => a.intersection(b), served),
  };
});
