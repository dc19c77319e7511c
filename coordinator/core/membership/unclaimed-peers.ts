// Finds members of a pool whose UUID no server reports as its own: glusterd does not run there, no agent reports, or the server was
// reinstalled and has a new identity. The names that its peers use identify the server.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Gluster } from '../../../shared/model/gluster.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { collectChanged } from '../cluster/collect-changed.ts';
import { type Member, membersAmong } from '../cluster/members.ts';
import { membersListedBy } from './pool.ts';

/** Members use the same names for a peer, but one that was probed only by its address may lack a name. */
const mostAsked = 5;

/** The server that has the names of each such member, by UUID; null if no agent reports from it. */
export const unclaimedPeers = memoize(
  (servers: readonly ClusterServer[]): ReadonlyMap<PeerUuid, ClusterServer | null> => {
    const listed = uuidsListedBy(membersAmong(servers));
    if (listed.size === 0) return new Map();
    // Only offline servers can have them.
    const claimed = new Set(offlineUuids(servers));
    const unclaimed = [...listed].filter((uuid) => !claimed.has(uuid));
    if (unclaimed.length === 0) return new Map();
    const members = servers.filter(({ isFresh, gluster }) => isFresh && gluster !== null);
    const glusters = members.flatMap(({ gluster }) => gluster ?? []);
    const named = serversByName(servers.filter((server) => !isPeer(server, glusters)));
    return new Map(
      unclaimed.map((uuid) => {
        const servers = namesFor(uuid, members).flatMap((name) => named.get(name) ?? []);
        return [uuid, servers[0] ?? null];
      }),
    );
  },
);

const offlineUuids = collectChanged(({ isFresh, gluster }: ClusterServer) =>
  isFresh ? null : (gluster?.uuid ?? null),
);

/** The UUIDs that these members list as peers, and that none of them has. */
const uuidsListedBy = memoize((members: readonly Member[]): ReadonlySet<PeerUuid> => {
  const own = new Set(members.map(({ gluster }) => gluster.uuid));
  const rosters = new Set(members.map(({ gluster }) => membersListedBy(gluster)));
  return new Set([...rosters].flatMap((uuids) => [...uuids].filter((uuid) => !own.has(uuid))));
});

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

/** By name and by address, without 127.*, which every server has. */
function serversByName(servers: readonly ClusterServer[]): ReadonlyMap<string, ClusterServer> {
  return new Map(
    servers.flatMap((server) => {
      const { addresses, names } = server.state.report.sections;
      const own = (seen(names) ?? []).filter(({ isLocal, isLoopback }) => isLocal && !isLoopback);
      return [
        ...[server.name, ...(seen(addresses) ?? [])],
        ...own.flatMap((resolution) => [resolution.name, ...resolution.addresses]),
      ].map((name) => [name, server] as const);
    }),
  );
}
