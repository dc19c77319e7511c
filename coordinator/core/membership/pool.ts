// The trusted storage pool of a volume, as its online members see it. It includes every server that matters for a change of the volume,
// even members without a brick of it and those without a reporting agent.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { Gluster } from '../../../shared/model/gluster.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Cluster, ClusterServer, ClusterVolume } from '../cluster/cluster.ts';

export interface PoolMember {
  readonly uuid: PeerUuid;
  /** The server's name according to its agent; if none reports, the name that a peer uses. */
  readonly name: string;
  readonly server: ClusterServer | null;
}

/** Every member of the volume's pool, sorted by name: the servers that know the volume, and all their peers. */
export function poolOf(cluster: Cluster, { knownBy }: ClusterVolume): readonly PoolMember[] {
  const pools = poolsIn(cluster);
  const found = pools.get(knownBy);
  if (found !== undefined) return found;
  const names = new Set(knownBy);
  const knowers = cluster.servers.filter(({ isFresh, name }) => isFresh && names.has(name));
  const pool = findPool(cluster, knowers);
  pools.set(knownBy, pool);
  return pool;
}

/** The pools found so far, by the list of servers that know a volume, which the volumes of a pool share. */
const poolsIn = memoize((_: Cluster) => new Map<readonly ServerName[], readonly PoolMember[]>());

/** Every member of the pool that a server is or was in, as online servers see it; sorted by name. */
export function poolWith(cluster: Cluster, uuid: PeerUuid): readonly PoolMember[] {
  const knowers = cluster.servers.filter(
    (server) => server.isFresh && (server.gluster?.uuid === uuid || hasPeer(server, uuid)),
  );
  return findPool(cluster, knowers);
}

export function hasPeer({ gluster }: Pick<ClusterServer, 'gluster'>, uuid: PeerUuid): boolean {
  return gluster?.peers.some((peer) => peer.uuid === uuid) === true;
}

export function offlineMembers(pool: readonly PoolMember[]): PoolMember[] {
  return pool.filter(({ server }) => server?.isFresh !== true);
}

/** The members without any sign of life: they are offline, and no online member sees their glusterd as connected. */
export function deadMembers(pool: readonly PoolMember[]): PoolMember[] {
  const heard = pool.filter(({ server }) => server?.isFresh === true);
  if (heard.length === 0 || heard.length === pool.length) return [];
  const connected = new Set(
    heard.flatMap(({ server }) =>
      (server?.gluster?.peers ?? []).flatMap(({ uuid, isConnected }) => (isConnected ? [uuid] : [])),
    ),
  );
  return pool.filter(({ uuid, server }) => server?.isFresh !== true && !connected.has(uuid));
}

/** All members except dead ones. These must confirm a replacement and be connected to each other. */
export function livingMembers(pool: readonly PoolMember[]): readonly PoolMember[] {
  const dead = deadMembers(pool);
  return dead.length === 0 ? pool : pool.filter((member) => !dead.includes(member));
}

function findPool(cluster: Cluster, knowers: readonly ClusterServer[]): PoolMember[] {
  const glusters = knowers.flatMap(({ gluster }) => gluster ?? []);
  const rosters = new Set(glusters.map(membersListedBy));
  const uuids = new Set([...rosters].flatMap((listed) => [...listed]));
  const servers = new Map(cluster.servers.map((server) => [server.gluster?.uuid, server]));
  const names = namesByPeers(new Set([...uuids].filter((uuid) => !servers.has(uuid))), glusters);
  const members = [...uuids].map((uuid): PoolMember => {
    const server = servers.get(uuid) ?? null;
    return { uuid, name: server?.name ?? names.get(uuid) ?? uuid, server };
  });
  return members.sort((a, b) => compareText(a.name, b.name) || compareText(a.uuid, b.uuid));
}

/** For each of `strangers` the smallest name that its peers use, which is independent of their order. */
function namesByPeers(
  strangers: ReadonlySet<PeerUuid>,
  glusters: readonly Gluster[],
): ReadonlyMap<PeerUuid, string> {
  const names = new Map<PeerUuid, string>();
  if (strangers.size === 0) return names;
  for (const { peers } of glusters) {
    for (const { uuid, hostNames } of peers) {
      if (!strangers.has(uuid)) continue;
      const name = hostNames[0] ?? uuid;
      const known = names.get(uuid);
      if (known === undefined || name < known) names.set(uuid, name);
    }
  }
  return names;
}

/** The pool as one glusterd lists it. */
interface Roster {
  /** The members including itself. Glusterds that list the same members nearly always share one set. */
  readonly uuids: ReadonlySet<PeerUuid>;
  /** The state of peers that are not connected members. */
  readonly doubts: ReadonlyMap<PeerUuid, string>;
}

let newest: ReadonlySet<PeerUuid> = new Set();

/** Each list is processed once, because a thousand servers each list a thousand peers and report twice a minute. */
const rosterIn = memoizeLast((peers: Gluster['peers'], own: PeerUuid): Roster => {
  const uuids = new Set([own]);
  const doubts = new Map<PeerUuid, string>();
  for (const { uuid, isConnected, isMember, state } of peers) {
    uuids.add(uuid);
    if (!isConnected || !isMember) doubts.set(uuid, isMember ? 'disconnected' : `"${state}"`);
    else if (doubts.size > 0) doubts.delete(uuid);
  }
  if (uuids.size !== newest.size || !uuids.isSubsetOf(newest)) newest = uuids;
  return { uuids: newest, doubts };
});

/** The members of its pool that a glusterd lists, including itself. Most glusterds with the same members share one set. */
export function membersListedBy({ uuid, peers }: Gluster): ReadonlySet<PeerUuid> {
  return rosterIn(peers, uuid).uuids;
}

/** The state of peers that a glusterd does not see as connected members, by their UUID. */
export function doubtsOf({ uuid, peers }: Gluster): ReadonlyMap<PeerUuid, string> {
  return rosterIn(peers, uuid).doubts;
}
