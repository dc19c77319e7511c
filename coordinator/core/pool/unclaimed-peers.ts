// Finds members of a pool whose UUID no server reports as its own: glusterd does not run there, no agent reports, or the server was
// reinstalled and has a new identity. The names that its peers use identify the server.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { allMembersAmong, type ReportingMember } from '../cluster/members.ts';
import { membersListedBy, uuidsListedBy } from './pool.ts';

/** Members use the same names for a peer, but one that was probed only by its address may lack a name. */
const mostAsked = 5;

/** The name of the server for each unclaimed UUID; null if no agent reports from it. */
export type UnclaimedPeers = ReadonlyMap<PeerUuid, ServerName | null>;

const none: ReadonlyMap<PeerUuid, null> = new Map();

export const unclaimedPeers = memoize((servers: readonly ClusterServer[]): UnclaimedPeers => {
  const uuids = unclaimedUuids(allMembersAmong(servers));
  return uuids.length === 0 ? none : identify(uuids, servers);
});

/** The UUID of a server's glusterd. If its agent cannot read it, the one that its peers know. */
export function uuidOf(
  servers: readonly ClusterServer[],
  { name, gluster }: ClusterServer,
): PeerUuid | undefined {
  return gluster?.uuid ?? [...unclaimedPeers(servers)].find(([, owner]) => owner === name)?.[0];
}

/** The UUIDs that online members list as peers, and that no member has. */
const unclaimedUuids = memoize((members: readonly ReportingMember[]): readonly PeerUuid[] => {
  const claimed = new Set(members.map(({ gluster }) => gluster.uuid));
  return [...uuidsListedBy(members.filter(({ isFresh }) => isFresh)).difference(claimed)];
});

/** Its names and addresses, without 127.*, which every server has. */
function ownNames({ name, state }: ClusterServer): string[] {
  const { addresses, names } = state.report.sections;
  const local = (seen(names) ?? []).filter(({ isLocal, isLoopback }) => isLocal && !isLoopback);
  return [name, ...(seen(addresses) ?? []), ...local.flatMap((answer) => [answer.name, ...answer.addresses])];
}

function identify(uuids: readonly PeerUuid[], hosts: readonly ClusterServer[]): UnclaimedPeers {
  const members = hosts.filter(({ isFresh, gluster }) => isFresh && gluster !== null);
  const glusters = members.flatMap(({ gluster }) => gluster ?? []);
  const candidates = hosts.filter((host) => !isPeer(host, glusters));
  const named = new Map(
    candidates.flatMap((host) => ownNames(host).map((each) => [each, host.name] as const)),
  );
  return new Map(
    uuids.map((uuid) => [uuid, namesFor(uuid, members).flatMap((name) => named.get(name) ?? [])[0] ?? null]),
  );
}

/** Whether another glusterd lists this server's UUID as a peer. Then the server is a member under its current UUID. */
function isPeer({ gluster }: ClusterServer, glusters: readonly Gluster[]): boolean {
  return (
    gluster !== null &&
    glusters.some((other) => other !== gluster && membersListedBy(other).has(gluster.uuid))
  );
}

/** The names that its peers use, and the addresses that these resolve to. */
function namesFor(uuid: PeerUuid, members: readonly ClusterServer[]): string[] {
  return members
    .filter(({ gluster }) => gluster !== null && membersListedBy(gluster).has(uuid))
    .slice(0, mostAsked)
    .flatMap(({ gluster, state }) => {
      const names = gluster?.peers.find((peer) => peer.uuid === uuid)?.hostNames ?? [];
      const resolved = (seen(state.report.sections.names) ?? []).filter(({ name }) => names.includes(name));
      return [...names, ...resolved.flatMap(({ addresses }) => addresses)];
    });
}
