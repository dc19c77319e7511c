// The names and addresses of a server in its pool.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, normalizeAddress, whyUnreachable } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { allMembersAmong, type ReportingMember } from '../cluster/members.ts';
import type { PoolMember } from './pool.ts';
import { resolvedNames } from './resolved-names.ts';

/** All of them, the most reliable first: its own name, those in glusterd, those that resolve to it, and its own addresses. */
export function knownNames(cluster: Cluster, server: ClusterServer): string[] {
  const uuid = server.gluster?.uuid;
  const used = uuid === undefined ? [] : namesInGluster(cluster, uuid);
  const resolved = (seen(server.state.report.sections.names) ?? []).flatMap(
    ({ name, isLocal, isLoopback }) => (isLocal && !isLoopback ? [name] : []),
  );
  const names = new Set<string>([server.name, ...used, ...resolved]);
  const answers = [...names].sort().flatMap(resolvedNames(cluster).answersTo);
  const addresses = [
    ...sortedByText(answers, (each) => each.server).flatMap((each) =>
      each.server === server.name ? [] : each.answer.addresses,
    ),
    ...(seen(server.state.report.sections.addresses) ?? []),
  ];
  return [
    ...new Set([...names, ...[...new Set(addresses)].filter((address) => whyUnreachable(address) === null)]),
  ];
}

/** Whether `host`, used on a member of `pool`, is a known name or address of a member. A loopback address is that member itself. */
export function isHostInPool(cluster: Cluster, pool: readonly PoolMember[], host: string): boolean {
  const canonical = (name: string): string => normalizeAddress(name) ?? name.toLowerCase();
  const wanted = canonical(host);
  if (wanted === 'localhost' || isLoopbackAddress(wanted)) return true;
  return pool.some(({ uuid, server }) =>
    (server === null ? namesInGluster(cluster, uuid) : knownNames(cluster, server)).some(
      (name) => canonical(name) === wanted,
    ),
  );
}

/** The names that its peers and the bricks of all volumes use for it, each once. */
export function namesInGluster(cluster: Cluster, uuid: PeerUuid): string[] {
  const ofPeers = namesByPeer(allMembersAmong(cluster.servers)).get(uuid) ?? [];
  return [...new Set([...ofPeers, ...namesOfBricks(cluster, uuid)])];
}

/** A primary name is first. Collected once for all servers, because each server lists all others. */
export const namesByPeer = memoize(
  (members: readonly ReportingMember[]): ReadonlyMap<PeerUuid, ReadonlySet<string>> => {
    const names = new Map<PeerUuid, Set<string>>();
    for (const { gluster } of members) {
      for (const { uuid, hostNames } of gluster.peers) {
        const known = names.get(uuid);
        if (known === undefined) names.set(uuid, new Set(hostNames));
        else for (const name of hostNames) known.add(name);
      }
    }
    return names;
  },
);

export function namesOfBricks(cluster: Cluster, uuid: PeerUuid): string[] {
  return (
    bricksByPeer(cluster)
      .get(uuid)
      ?.map(({ host }) => host) ?? []
  );
}

const bricksByPeer = memoize(({ volumes }: Cluster) =>
  Map.groupBy(
    volumes.flatMap(({ volume }) => volume.bricks),
    ({ peer }) => peer,
  ),
);
