// GlusterFS refuses `peer detach` while any other peer is down, so two dead servers prevent each other's retirement. Only `force` skips this
// check. Mortar leaves that to an operator, who knows whether a server is lost or only cut off.
import type { PeerUuid } from '../../../shared/model/names.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { deadMembers, poolWith } from '../pool/pool.ts';
import { hiddenFrom } from './pool-gates.ts';
import { whyUnsupported } from './unsupported-volume.ts';

/** GlusterFS may list a peer under any text, and the command is pasted into a shell of root. */
const plainName = /^\w[\w.:%-]*$/;

/** Why dead servers without bricks keep `peer` in its pool, with the way out; null if there are none. Servers with bricks are retired first. */
export function whyNotDetachable(cluster: Cluster, peer: PeerUuid): string | null {
  const pool = poolWith(cluster, peer);
  const volumes = cluster.volumes.map(({ volume }) => volume);
  // A volume that cannot be read, or has unsupported parts, may have data on any server.
  if (hiddenFrom({ cluster, members: pool }).length > 0) return null;
  if (volumes.some((volume) => whyUnsupported(volume) !== null)) return null;
  const holders = new Set(volumes.flatMap(({ bricks }) => bricks.map((brick) => brick.peer)));
  const dead = deadMembers(pool).filter(({ uuid }) => uuid !== peer && !holders.has(uuid));
  const online = pool.find(({ uuid, server }) => uuid !== peer && server?.isFresh === true);
  if (dead.length === 0 || online === undefined) return null;
  const peers = online.server?.gluster?.peers ?? [];
  const hosts = dead.map(({ uuid, name }) => peers.find((each) => each.uuid === uuid)?.hostNames[0] ?? name);
  if (!hosts.every((host) => plainName.test(host))) return null;
  const detach = hosts.map((host) => `gluster peer detach ${host} force`).join(' && ');
  const forget = dead.flatMap(({ server }) => (server === null ? [] : `mortar server forget ${server.name}`));
  const then = forget.length === 0 ? '' : `. Then, on the coordinator: ${forget.join(' && ')}`;
  const [is, it] = dead.length === 1 ? ['is', 'it'] : ['are', 'they'];
  return `${listed(dead.map(({ name }) => name))} ${is} offline, and GlusterFS detaches a server only while all others are online. If ${it} ${is} lost, run on ${online.name}: ${detach}${then}`;
}
