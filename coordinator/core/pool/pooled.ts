// Shows a cluster as if the declared servers already formed one pool, to place bricks on them in advance.

import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import type { Gluster, Peer } from '../../../shared/model/report/gluster.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';

/** `cluster` with the servers of these names in one pool, all connected. Servers without a running glusterd get a placeholder UUID. */
export function pooled(cluster: Cluster, names: readonly ServerName[]): Cluster {
  const wanted = new Set(names);
  const uuids = new Map<ServerName, PeerUuid>(
    cluster.servers.map(({ name, gluster }, at) => [name, gluster?.uuid ?? placeholderUuid(at)]),
  );
  const peers = names.map(
    (name): Peer => ({
      uuid: uuids.get(name) ?? placeholderUuid(0),
      hostNames: [name],
      isConnected: true,
      isMember: true,
      state: 'Peer in Cluster',
    }),
  );
  const join = (server: ClusterServer): ClusterServer => {
    if (!wanted.has(server.name)) return server;
    const uuid = uuids.get(server.name) ?? placeholderUuid(0);
    const own: Gluster = server.gluster ?? { uuid, version: '', opVersion: 1, peers: [], volumes: [] };
    const known = new Set([uuid, ...own.peers.map((peer) => peer.uuid)]);
    return {
      ...server,
      gluster: { ...own, peers: [...own.peers, ...peers.filter((peer) => !known.has(peer.uuid))] },
    };
  };
  return { ...cluster, servers: cluster.servers.map(join) };
}

function placeholderUuid(at: number): PeerUuid {
  return `00000000-0000-0000-0000-${(at + 1).toString(16).padStart(12, '0')}` as PeerUuid;
}
