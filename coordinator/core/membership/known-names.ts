// The names and addresses of a server in its pool.
import { isLoopbackAddress, normalizeAddress, whyUnreachable } from '../../../shared/lib/ip-address.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import type { PoolMember } from './pool.ts';

/** All of them, the most reliable first: its own name, those in glusterd, those that resolve to it, and its own addresses. */
export function knownNames(cluster: Cluster, server: ClusterServer): string[] {
  const uuid = server.gluster?.uuid;
  const used = uuid === undefined ? [] : namesInGluster(cluster, uuid);
  const resolved = (seen(server.state.report.sections.names) ?? []).flatMap(
    ({ name, isLocal, isLoopback }) => (isLocal && !isLoopback ? [name] : []),
  );
  const names = new Set<string>([server.name, ...used, ...resolved]);
  const addresses = [
    ...cluster.servers.flatMap((other) =>
      other === server || !other.isFresh
        ? []
        : (seen(other.state.report.sections.names) ?? [])
            .filter(({ name }) => names.has(name))
            .flatMap((resolution) => resolution.addresses),
    ),
    ...(seen(server.state.report.sections.addresses) ?? []),
  ];
  return [...new Set([...names, ...addresses.filter((address) => whyUnreachable(address) === null)])];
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

/** The names that its peers and the bricks of all volumes use for it. */
function namesInGluster(cluster: Cluster, uuid: PeerUuid): string[] {
  const peers = cluster.servers.flatMap(
    ({ gluster }) => gluster?.peers.find((peer) => peer.uuid === uuid)?.hostNames ?? [],
  );
  return [...peers, ...namesOfBricks(cluster, uuid)];
}

export function namesOfBricks({ volumes }: Cluster, uuid: PeerUuid): string[] {
  return volumes.flatMap(({ volume }) =>
    volume.bricks.flatMap(({ host, peer }) => (peer === uuid ? host : [])),
  );
}
