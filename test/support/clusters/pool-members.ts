// Treats all servers of a cluster as one pool, to place new volumes, which have no pool yet.
import type { Cluster } from '../../../coordinator/core/cluster/cluster.ts';
import type { PoolMember } from '../../../coordinator/core/pool/pool.ts';

/** Returns every server with a known glusterd, in the cluster's order. */
export function createPoolMembers(cluster: Cluster): PoolMember[] {
  return cluster.servers.flatMap((server) =>
    server.gluster === null ? [] : [{ uuid: server.gluster.uuid, name: server.name, server }],
  );
}
