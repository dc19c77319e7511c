// Adds a server to the pool, or removes one. glusterd responds to a probe before the two servers have agreed, so its result is only visible
// in the reports of both.
import { requireRead } from '../../gluster/read-each.ts';
import { type Applied, applyChange, problemOfChange, refused, type Verb } from '../verb.ts';

/** Probing a member by its canonical name adds that name to the pool. */
export const probePeer: Verb<'probe-peer'> = {
  async isDone(step, edges) {
    const { peers } = await edges.gluster.readState();
    return peers.some(
      (peer) =>
        peer.uuid === step.peer &&
        namesOf(peer).includes(step.name) &&
        peer.state === 'Peer in Cluster' &&
        peer.connected,
    );
  },

  async apply(step, edges): Promise<Applied> {
    const { uuid, peers, unread } = await edges.gluster.readState();
    requireRead(unread, 'peer', null);
    if (step.peer === null) return refused(`it is not known which glusterd runs on ${step.name}`);
    if (step.peer === uuid)
      return refused(
        `glusterd on ${step.name} has the UUID ${uuid} of this server's own: one of them is a clone`,
      );
    const other = peers.find((peer) => peer.uuid !== step.peer && namesOf(peer).includes(step.name));
    if (other !== undefined)
      return refused(
        `this server knows ${step.name} as the peer ${other.uuid}, and the step was written for ${step.peer}`,
      );
    const problem = await problemOfChange(['peer', 'probe', step.name], edges);
    return problem ?? { kind: 'begun', message: `asked ${step.name} to join the pool` };
  },
};

/** Gluster refuses a server with bricks, and `force` is never used. */
export const detachPeer: Verb<'detach-peer'> = {
  async isDone(step, edges) {
    const { peers, unread } = await edges.gluster.readState();
    requireRead(unread, 'peer', step.peer);
    return !peers.some(({ uuid }) => uuid === step.peer);
  },

  async apply(step, edges): Promise<Applied> {
    const { uuid, peers } = await edges.gluster.readState();
    if (uuid === step.peer) return refused(`${step.name} cannot be told to detach itself`);
    const peer = peers.find((one) => one.uuid === step.peer);
    if (peer === undefined || !namesOf(peer).includes(step.name))
      return refused(`the pool knows no peer ${step.peer} by the name ${step.name}`);
    return applyChange(['peer', 'detach', step.name], `detached ${step.name} from the pool`, edges);
  },
};

function namesOf({ hostname, otherNames }: { hostname: string; otherNames: string[] }): string[] {
  return [hostname, ...otherNames].map((name) => name.toLowerCase());
}
