// The trusted storage pool of a volume, as its online members see it. It includes every server that matters for a change of the volume,
// even members without a brick of it and those without a reporting agent.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Gluster, Peer } from '../../../shared/model/report/gluster.ts';
import { type Cluster, type ClusterServer, type ClusterVolume, serverNamed } from '../cluster/cluster.ts';
import { allMembersAmong, type ReportingMember } from '../cluster/members.ts';

export interface PoolMember {
  readonly uuid: PeerUuid;
  /** The server's name according to its agent; if none reports, the name that a peer uses. */
  readonly name: string;
  readonly server: ClusterServer | null;
}

/** Every member of the volume's pool, sorted by name: the servers that know the volume, and all their peers. */
export function poolOf(cluster: Cluster, { knownBy }: ClusterVolume): readonly PoolMember[] {
  return withServers(listedFor(knownBy, allMembersAmong(cluster.servers)), cluster);
}

/** A member of a pool without what beats change. `reported` is null if no agent reports its glusterd. */
interface ListedMember extends Omit<PoolMember, 'server'> {
  readonly reported: ReportingMember | null;
}

const listedFor = memoize((knownBy: readonly ServerName[], members: readonly ReportingMember[]) => {
  const names = new Set(knownBy);
  return listPool(members, ({ name }) => names.has(name));
});

/** The members of the volume's pool that report a glusterd, online or not. Unlike `poolOf`, beats do not change this list. */
export function reportingMembersOf(
  { servers }: Cluster,
  { knownBy }: ClusterVolume,
): readonly ReportingMember[] {
  return reportingAmong(listedFor(knownBy, allMembersAmong(servers)));
}

const reportingAmong = memoize((pool: readonly ListedMember[]) =>
  pool.flatMap(({ reported }) => reported ?? []),
);

/** The members that any of these servers lists, including themselves. */
export function uuidsListedBy(servers: readonly Pick<ClusterServer, 'gluster'>[]): ReadonlySet<PeerUuid> {
  const uuids = new Set<PeerUuid>();
  for (const { gluster } of servers)
    if (gluster !== null) for (const uuid of membersListedBy(gluster)) uuids.add(uuid);
  return uuids;
}

/** Every member of the pool that a server is or was in, as online servers see it; sorted by name. */
export function poolWith(cluster: Cluster, uuid: PeerUuid): readonly PoolMember[] {
  const knows = (member: ReportingMember): boolean => member.gluster.uuid === uuid || hasPeer(member, uuid);
  return withServers(listPool(allMembersAmong(cluster.servers), knows), cluster);
}

export function hasPeer({ gluster }: Pick<ClusterServer, 'gluster'>, uuid: PeerUuid): boolean {
  if (gluster === null) return false;
  // A clone can list its own UUID.
  return uuid === gluster.uuid
    ? gluster.peers.some((peer) => peer.uuid === uuid)
    : membersListedBy(gluster).has(uuid);
}

export function offlineMembers(pool: readonly PoolMember[]): PoolMember[] {
  return pool.filter(({ server }) => server?.isFresh !== true);
}

/** The members without any sign of life: they are offline, and no online member sees their glusterd as connected. */
export function deadMembers(pool: readonly PoolMember[]): PoolMember[] {
  const heard = pool.filter(({ server }) => server?.isFresh === true);
  if (heard.length === 0 || heard.length === pool.length) return [];
  const glusters = heard.flatMap(({ server }) => server?.gluster ?? []);
  return offlineMembers(pool).filter(({ uuid }) => !glusters.some((gluster) => isConnectedTo(gluster, uuid)));
}

function isConnectedTo(gluster: Gluster, uuid: PeerUuid): boolean {
  return doubtsOf(gluster).get(uuid)?.isConnected ?? hasPeer({ gluster }, uuid);
}

/** All members except dead ones. These must confirm a replacement and be connected to each other. */
export function livingMembers(pool: readonly PoolMember[]): readonly PoolMember[] {
  const dead = deadMembers(pool);
  return dead.length === 0 ? pool : pool.filter((member) => !dead.includes(member));
}

/** The pool as listed by the online ones of `members` that pass `knows`, sorted by name. Of several clones the last one counts. */
function listPool(
  members: readonly ReportingMember[],
  knows: (member: ReportingMember) => boolean,
): ListedMember[] {
  const knowers = members.filter((member) => member.isFresh && knows(member));
  const uuids = uuidsListedBy(knowers);
  const byUuid = new Map(members.map((member) => [member.gluster.uuid, member]));
  const names = namesByPeers(
    uuids.difference(byUuid),
    knowers.map(({ gluster }) => gluster),
  );
  const pool = [...uuids].map((uuid): ListedMember => {
    const reported = byUuid.get(uuid) ?? null;
    return { uuid, name: reported?.name ?? names.get(uuid) ?? uuid, reported };
  });
  return pool.sort((a, b) => compareText(a.name, b.name) || compareText(a.uuid, b.uuid));
}

/** The volumes of a pool share this list, and what is cached with it. */
const withServers = memoize((pool: readonly ListedMember[], cluster: Cluster): readonly PoolMember[] =>
  pool.map(({ uuid, name, reported }) => ({
    uuid,
    name,
    server: reported && (serverNamed(cluster, name) ?? null),
  })),
);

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
  /** The members including itself. */
  readonly uuids: ReadonlySet<PeerUuid>;
  /** The peers that are not connected members. */
  readonly doubts: ReadonlyMap<PeerUuid, Peer>;
}

/** Each list is processed once, because a thousand servers each list a thousand peers and report twice a minute. */
const rosterIn = memoize((peers: Gluster['peers'], own: PeerUuid): Roster => {
  const uuids = new Set([own]);
  const doubts = new Map<PeerUuid, Peer>();
  for (const peer of peers) {
    const { uuid, isConnected, isMember } = peer;
    uuids.add(uuid);
    if (!isConnected || !isMember) doubts.set(uuid, peer);
    else if (doubts.size > 0) doubts.delete(uuid);
  }
  return { uuids, doubts };
});

/** The members of its pool that a glusterd lists, including itself. */
export function membersListedBy({ uuid, peers }: Gluster): ReadonlySet<PeerUuid> {
  return rosterIn(peers, uuid).uuids;
}

/** The peers that a glusterd does not see as connected members, by their UUID. */
export function doubtsOf({ uuid, peers }: Gluster): ReadonlyMap<PeerUuid, Peer> {
  return rosterIn(peers, uuid).doubts;
}

/** The state of a peer that is not a connected member, for a sentence. */
export function describeDoubt({ isMember, state }: Peer): string {
  return isMember ? 'disconnected' : `"${state}"`;
}
