// GlusterFS refuses `peer detach` while any other peer is down, so two dead servers prevent each other's retirement. Only `force` skips this
// check. Mortar leaves that to an operator, who knows whether a server is lost or only cut off.
import type { PeerUuid } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { deadMembers, poolWith } from '../membership/pool.ts';

/** Why dead servers without bricks keep `peer` in its pool, with the way out; null if there are none. Servers with bricks are retired first. */
export function whyNotDetachable(cluster: Cluster, peer: PeerUuid): string | null {
  const pool = poolWith(cluster, peer);
  const holdsBricks = (uuid: PeerUuid): boolean =>
    cluster.volumes.some(({ volume }) => volume.bricks.some((brick) => brick.peer === uuid));
  const dead = deadMembers(pool).filter(({ uuid }) => uuid !== peer && !holdsBricks(uuid));
  const online = pool.find(({ uuid, server }) => uuid !== peer && server?.isFresh === true);
  if (dead.length === 0 || online === undefined) return null;
  const commands = dead.map(({ uuid, name }) => {
    const known = online.server?.gluster?.peers.find((each) => each.uuid === uuid);
    return `gluster peer detach ${known?.hostNames[0] ?? name} force`;
  });
  const [is, it] = dead.length === 1 ? ['is', 'it'] : ['are', 'they'];
  return `${listed(dead.map(({ name }) => name))} ${is} offline, and GlusterFS detaches a server only while all others are online. If ${it} ${is} lost, run on ${online.name}: ${commands.join(' && ')}`;
}
