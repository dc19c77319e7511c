// Findings about members of a pool: those that other glusterds do not see as connected, those with a wrong or copied identity, those that
// were removed, and those without an agent.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../cluster/cluster.ts';
import { allMembersAmong, membersAmong, type ReportingMember } from '../../cluster/members.ts';
import { listed } from '../../cluster/wording.ts';
import { describePeerState } from '../../pool/disconnected.ts';
import { findClones } from '../../pool/find-clones.ts';
import { inMixedPools } from '../../pool/mixed-versions.ts';
import { describeDoubt, doubtsOf, hasPeer, membersListedBy } from '../../pool/pool.ts';
import { type UnclaimedPeers, unclaimedPeers } from '../../pool/unclaimed-peers.ts';
import { makeFinding } from '../make-finding.ts';

export interface DoubtedPeer {
  readonly name: string;
  /** The names under which the observers connect to it. */
  readonly hostNames: readonly string[];
  /** Sorted by name. */
  readonly observers: readonly ServerName[];
  /** `disconnected`, or Gluster's own text. */
  readonly states: readonly string[];
  /** A connected peer may have been rejected, or not accepted yet. */
  readonly kind: 'disconnected' | 'rejected' | 'joining';
}

export function peerFindings(cluster: Cluster): Finding[] {
  return [
    ...findDisconnectedPeers(findDoubtedPeers(cluster), inMixedPools(cluster.servers)),
    ...findChangedIdentities(cluster),
    ...findAmongMembers(membersAmong(cluster.servers)),
    ...findPeersWithoutAgent(membersAmong(cluster.servers), unclaimedPeers(cluster.servers)),
  ];
}

/** Each peer that others do not see as connected, even if its agent does not report; by name. */
export const findDoubtedPeers = memoize(({ servers }: Cluster) =>
  doubtedAmong(allMembersAmong(servers), doubtingMembers(membersAmong(servers)), unclaimedPeers(servers)),
);

const doubtedAmong = memoize(
  (
    members: readonly ReportingMember[],
    doubting: readonly ReportingMember[],
    unclaimed: UnclaimedPeers,
  ): ReadonlyMap<string, DoubtedPeer> => {
    const names = new Map([
      ...members.map(({ gluster, name }) => [gluster.uuid, name] as const),
      ...unclaimed,
    ]);
    const doubts = doubting.flatMap(({ name: observer, gluster }) =>
      [...doubtsOf(gluster)].map(([uuid, peer]) => {
        const name = names.get(uuid) ?? peer.hostNames.toSorted(compareText)[0] ?? uuid;
        return { name, observer, peer };
      }),
    );
    const peers = [...Map.groupBy(doubts, ({ name }) => name)].map(([name, about]): DoubtedPeer => {
      const states = [...new Set(about.map(({ peer }) => describeDoubt(peer)))].sort(compareText);
      const isRejected = states.some((state) => state.includes('Rejected'));
      const kindIfConnected = isRejected ? 'rejected' : 'joining';
      const kind = about.every(({ peer }) => peer.isConnected) ? kindIfConnected : 'disconnected';
      const hostNames = [...new Set(about.flatMap(({ peer }) => peer.hostNames))].sort(compareText);
      const observers = [...new Set(about.map(({ observer }) => observer))];
      return { name, hostNames, observers, states, kind };
    });
    return new Map(peers.map((peer) => [peer.name, peer]));
  },
);

const doubtingMembers = memoize((members: readonly ReportingMember[]): readonly ReportingMember[] => {
  const outsiders = new Set(outsidersAmong(members));
  return members.filter((member) => doubtsOf(member.gluster).size > 0 && !outsiders.has(member));
});

/** One finding for each peer, with all observers. This also shows connections that are blocked in one direction. */
function findDisconnectedPeers(
  peers: ReadonlyMap<string, DoubtedPeer>,
  mixed: ReadonlySet<string>,
): readonly Finding[] {
  return [...peers.values()].map(({ name, observers, states, kind }) => {
    const sentence = describePeerState(observers, name, listed(states));
    if (kind === 'disconnected') return makeFinding('peer-disconnected', name, sentence);
    const as = kind === 'rejected' && mixed.has(name) ? 'mixed-pool' : kind;
    const details = { as, SERVER: name, PEERS: listed(observers) };
    return makeFinding('peer-disconnected', name, `${sentence}, although they are connected`, details);
  });
}

/** Its bricks and its membership belong to the previous identity. */
function findChangedIdentities({ servers }: Cluster): Finding[] {
  return [...unclaimedPeers(servers)].flatMap(([uuid, owner]) => {
    const server = owner === null ? undefined : serverNamed({ servers }, owner);
    if (server?.isFresh !== true || server.gluster === null) return [];
    const { name, gluster } = server;
    const peer = servers.find((other) => other.isFresh && hasPeer(other, uuid));
    const sentence = `the bricks on ${name} do not start: its glusterd has the new UUID ${gluster.uuid}, but its peers expect ${uuid}`;
    const details = { SERVER: name, IDENTITY: uuid, ...(peer && namesOfPeer(servers, peer)) };
    return [makeFinding('peer-identity-changed', name, sentence, details)];
  });
}

/** What follows from the glusterds alone; cached while none of them has news. */
const findAmongMembers = memoize((members: readonly ReportingMember[]): readonly Finding[] => [
  ...members.flatMap((member) => findLostPeers(member, members)),
  ...outsidersAmong(members).map(({ name }) => {
    const sentence = `${name} is not in the pool: no online server lists it as a peer`;
    return makeFinding('peer-outside', name, sentence, { SERVER: name });
  }),
  ...findClones(members).map(({ servers, clone, sentence }) => {
    const details = clone === null ? {} : { as: 'known', SERVER: clone };
    return makeFinding('cloned-glusterd', servers.join(), sentence, details);
  }),
]);

/** A server that was removed from its pool is no longer listed by its peers. */
function findLostPeers({ name, gluster }: ReportingMember, members: readonly ReportingMember[]): Finding[] {
  if (gluster.peers.length > 0 || gluster.unread !== undefined) return [];
  const other = members.find((each) => hasPeer(each, gluster.uuid));
  if (other === undefined) return [];
  const sentence = `glusterd on ${name} has lost its peers, although ${other.name} still lists it as one`;
  const details = { as: 'without-peers', SERVER: name, ...namesOfPeer(members, other) };
  return [makeFinding('peer-identity-changed', name, sentence, details)];
}

/** Only connected peers; others have a different finding. */
const findPeersWithoutAgent = memoize(
  (members: readonly ReportingMember[], unclaimed: UnclaimedPeers): readonly Finding[] =>
    [...unclaimed].flatMap(([uuid, server]) => {
      if (server !== null || members.some(({ gluster }) => doubtsOf(gluster).has(uuid))) return [];
      const lister = members.find(({ gluster }) => membersListedBy(gluster).has(uuid));
      const peer = lister?.gluster.peers.find((each) => each.uuid === uuid);
      const name = peer?.hostNames.toSorted(compareText)[0] ?? uuid;
      const sentence = `${name} is a member of the pool, but no agent reports from it: the state of its bricks is unknown`;
      return [makeFinding('peer-without-agent', name, sentence)];
    }),
);

type Linked = Pick<ClusterServer, 'name' | 'gluster'>;

/** The values that a server needs to store `peer`, under the name that others use: its own name may not resolve there. */
function namesOfPeer(servers: readonly Linked[], { name, gluster }: Linked) {
  const [known = name] = servers
    .values()
    .flatMap((other) => other.gluster?.peers.find(({ uuid }) => uuid === gluster?.uuid)?.hostNames ?? []);
  return { PEER: known, OTHER: gluster?.uuid };
}

/**
 * The members of a pool that no longer knows them, for example a dead server that was removed and then came back with its old bricks and
 * volumes. They are connected to none of their peers, although some of these are online, and none of these lists them as a peer.
 */
const outsidersAmong = memoize((fresh: readonly ReportingMember[]): readonly ReportingMember[] =>
  fresh.filter((member) => {
    // In a healthy pool this ends at the first peer of each server, even in large pools.
    if (member.gluster.peers.some(({ isConnected }) => isConnected)) return false;
    const online = fresh.filter((other) => hasPeer(member, other.gluster.uuid));
    return online.length > 0 && !online.some((other) => hasPeer(other, member.gluster.uuid));
  }),
);
