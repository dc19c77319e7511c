// The rule of a detach-peer step. It is done when no online member of the pool lists the server as a peer. It may run once no volume has a
// brick on the server.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { brickSpec, type Cluster, type ClusterServer, serverNamed } from '../../cluster/cluster.ts';
import { describeUnread, unreadOn } from '../../cluster/unread.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { whyNotDetachable } from '../../gates/detach-gate.ts';
import { closedPoolGates, hiddenFrom } from '../../gates/pool-gates.ts';
import { hasPeer, poolWith } from '../../pool/pool.ts';
import { changeByCommand, partial, type StepRule, unknown } from '../step-rule.ts';

type DetachPeer = StepOf<'detach-peer'>;

export const detachPeerRule: StepRule<'detach-peer'> = {
  ...changeByCommand,

  observe(step, cluster) {
    const members = staying(step, cluster);
    if (members.length === 0) return unknown(`${step.server} is offline`);
    const silent = members.filter(({ isFresh }) => !isFresh);
    if (silent.length > 0) {
      return unknown(whyNotDetachable(cluster, step.peer) ?? `no recent data from ${listNames(silent)}`);
    }
    const unread = unreadOn(members, 'peer').find(({ entry }) => (entry.id ?? step.peer) === step.peer);
    if (unread !== undefined) return unknown(describeUnread(unread.server.name, unread.entry));
    const knowing = members.filter((member) => hasPeer(member, step.peer));
    if (knowing.length === 0) return { kind: 'shown', note: null };
    if (knowing.some(({ name }) => name === step.server)) return { kind: 'absent' };
    return partial(`${listNames(knowing)} still has ${step.name} in its pool`);
  },

  witnesses: staying,

  whyNotYet(step, cluster) {
    const left = cluster.volumes.flatMap(({ volume }) =>
      volume.bricks.filter(({ peer }) => peer === step.peer),
    );
    if (left.length > 0) return `${listed(left.map(brickSpec))} is on ${step.name}`;
    const pool = poolWith(cluster, step.peer);
    const members = pool.filter(({ uuid }) => uuid !== step.peer);
    const names = members.map(({ name }) => name);
    const closed = closedPoolGates({ cluster, members, names });
    return (
      whyNotDetachable(cluster, step.peer) ?? closed[0] ?? hiddenFrom({ cluster, members: pool })[0] ?? null
    );
  },
};

/** The server that receives the order and its reporting peers, without the server that leaves. */
function staying({ server, peer }: DetachPeer, cluster: Cluster): ClusterServer[] {
  const told = serverNamed(cluster, server);
  if (told?.gluster == null) return [];
  const peers = new Set(told.gluster.peers.map(({ uuid }) => uuid));
  return [
    told,
    ...cluster.servers.filter(
      ({ gluster }) => gluster !== null && gluster.uuid !== peer && peers.has(gluster.uuid),
    ),
  ];
}
