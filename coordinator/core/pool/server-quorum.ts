// The server quorum of GlusterFS. A glusterd that is connected to too few members of its pool stops its bricks of every volume with
// cluster.server-quorum-type=server. Each glusterd counts for itself, and servers without bricks count too.

import type { PeerUuid } from '../../../shared/model/names.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterServer } from '../cluster/cluster.ts';
import { doubtsOf, membersListedBy } from './pool.ts';

/** Numbers of servers, including the one that counts. */
export interface LostQuorum {
  readonly connected: number;
  readonly needed: number;
  readonly poolSize: number;
}

export function needsServerQuorum({ status, options }: Volume): boolean {
  return status === 'started' && options['cluster.server-quorum-type'] === 'server';
}

export function neededServers(poolSize: number, quorumPercent: number | undefined): number {
  return quorumPercent === undefined
    ? Math.floor(poolSize / 2) + 1
    : Math.ceil((poolSize * quorumPercent) / 100);
}

/** Null if the glusterd has its quorum, even without the `leaving` members. */
export function lostQuorum(
  gluster: Gluster,
  quorumPercent = gluster.quorumPercent,
  leaving: readonly PeerUuid[] = [],
): LostQuorum | null {
  const doubts = doubtsOf(gluster);
  const poolSize = gluster.peers.length + 1;
  const losses = leaving.filter((uuid) => membersListedBy(gluster).has(uuid) && !doubts.has(uuid));
  const connected = poolSize - doubts.size - losses.length;
  const needed = neededServers(poolSize, quorumPercent);
  return connected >= needed ? null : { connected, needed, poolSize };
}

/** The lost quorum that keeps the bricks of `volume` on `server` down; null if there is none, or it is unknown. */
export function lostQuorumFor(volume: Volume, { isFresh, gluster }: ClusterServer): LostQuorum | null {
  return isFresh && gluster !== null && needsServerQuorum(volume) ? lostQuorum(gluster) : null;
}
