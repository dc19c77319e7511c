// Plans run only in pools whose storage servers all have the release of the coordinator, and a host of another release gets no orders. So
// no other code asks what an agent can do. Its reports still count, because they show when a server may be taken offline.
import { memoize } from '../../../shared/lib/memoize.ts';
import { type Cluster, type ClusterServer, hasOwnRelease, serverNamed } from '../cluster/cluster.ts';
import { listNames } from '../cluster/wording.ts';
import { hasPeer } from './pool.ts';

/** The online hosts of another release, including clients. */
export const outdatedHosts = memoize(({ servers }: Cluster): readonly ClusterServer[] =>
  servers.filter((server) => server.isFresh && !hasOwnRelease(server)),
);

/**
 * Why no plan runs on the servers called `names`, in one sentence; null if one may. With `isApart`, the other members of their pools do
 * not count.
 */
export function whyOtherRelease(cluster: Cluster, names: readonly string[], isApart = false): string | null {
  const isPeer = (other: ClusterServer): boolean =>
    other.role === 'server' && names.some((name) => lists(serverNamed(cluster, name), other));
  const outdated = outdatedHosts(cluster).filter(
    (other) => names.includes(other.name) || (!isApart && isPeer(other)),
  );
  return outdated.length === 0
    ? null
    : `mortar-agent on ${listNames(outdated)} must first have the release of the coordinator`;
}

/** Without its glusterd, `other` is known only by its name. */
function lists(server: ClusterServer | undefined, other: ClusterServer): boolean {
  if (server === undefined) return false;
  if (other.gluster !== null && server.gluster !== null) return hasPeer(server, other.gluster.uuid);
  const [listing, listed] = server.gluster === null ? [other, server] : [server, other];
  return listing.gluster?.peers.some(({ hostNames }) => hostNames.includes(listed.name)) === true;
}
