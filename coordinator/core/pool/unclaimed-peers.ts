// Finds members of a pool whose UUID no server reports as its own: glusterd does not run there, no agent reports, or the server was
// reinstalled and has a new identity. The names that its peers use identify the server.

import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { collectReported } from '../cluster/collect-reported.ts';
import { allMembersAmong, type Member } from '../cluster/members.ts';
import { membersListedBy, uuidsListedBy } from './pool.ts';

/** Members use the same names for a peer, but one that was probed only by its address may lack a name. */
const mostAsked = 5;

/** The name of the server for each unclaimed UUID; null if no agent reports from it. */
export type UnclaimedPeers = ReadonlyMap<PeerUuid, ServerName | null>;

const none: UnclaimedPeers = new Map();

/** Returns the same map until a glusterd, a name or an address changes. */
export function unclaimedPeers(servers: readonly ClusterServer[]): UnclaimedPeers {
  const uuids = unclaimedUuids(allMembersAmong(servers));
  return uuids.length === 0 ? none : identify(uuids, hostsAmong(servers));
}

/** The UUID of a server's glusterd. If its agent cannot read it, the one that its peers know. */
export function uuidOf(
  servers: readonly ClusterServer[],
  { name, gluster }: ClusterServer,
): PeerUuid | undefined {
  return gluster?.uuid ?? [...unclaimedPeers(servers)].find(([, owner]) => owner === name)?.[0];
}

/** The UUIDs that online members list as peers, and that no member has. */
const unclaimedUuids = memoize((members: readonly Member[]): readonly PeerUuid[] => {
  const claimed = new Set(members.map(({ gluster }) => gluster.uuid));
  return [...uuidsListedBy(members.filter(({ isFresh }) => isFresh)).difference(claimed)];
});

/** The parts of a report that identify servers. */
interface Host extends Pick<ClusterServer, 'name' | 'isFresh' | 'gluster'> {
  readonly answers: readonly NameResolution[];
  /** Its names and addresses, without 127.*, which every server has. */
  readonly own: readonly string[];
}

const hostsAmong = collectReported(({ name, isFresh, gluster, report }) => {
  const addresses = seen(report.sections.addresses);
  return toHost(addresses ?? report, name, isFresh, gluster, addresses, seen(report.sections.names));
});

const toHost = memoizeLast(
  (
    _cacheKey: object,
    name: ServerName,
    isFresh: boolean,
    gluster: Gluster | null,
    addresses: readonly string[] | null,
    resolved: Host['answers'] | null,
  ): Host => {
    const answers = resolved ?? [];
    const local = answers.filter(({ isLocal, isLoopback }) => isLocal && !isLoopback);
    const own = [
      name,
      ...(addresses ?? []),
      ...local.flatMap((answer) => [answer.name, ...answer.addresses]),
    ];
    return { name, isFresh, gluster, answers, own };
  },
);

const identify = memoizeLast((uuids: readonly PeerUuid[], hosts: readonly Host[]): UnclaimedPeers => {
  const members = hosts.filter(({ isFresh, gluster }) => isFresh && gluster !== null);
  const glusters = members.flatMap(({ gluster }) => gluster ?? []);
  const candidates = hosts.filter((host) => !isPeer(host, glusters));
  const named = new Map(candidates.flatMap(({ name, own }) => own.map((each) => [each, name] as const)));
  return new Map(
    uuids.map((uuid) => [uuid, namesFor(uuid, members).flatMap((name) => named.get(name) ?? [])[0] ?? null]),
  );
});

/** Whether another glusterd lists this server's UUID as a peer. Then the server is a member under its current UUID. */
function isPeer({ gluster }: Host, glusters: readonly Gluster[]): boolean {
  return (
    gluster !== null &&
    glusters.some((other) => other !== gluster && membersListedBy(other).has(gluster.uuid))
  );
}

/** The names that its peers use, and the addresses that these resolve to. */
function namesFor(uuid: PeerUuid, members: readonly Host[]): string[] {
  return members
    .filter(({ gluster }) => gluster !== null && membersListedBy(gluster).has(uuid))
    .slice(0, mostAsked)
    .flatMap(({ gluster, answers }) => {
      const names = gluster?.peers.find((peer) => peer.uuid === uuid)?.hostNames ?? [];
      const resolved = answers.filter(({ name }) => names.includes(name));
      return [...names, ...resolved.flatMap(({ addresses }) => addresses)];
    });
}
