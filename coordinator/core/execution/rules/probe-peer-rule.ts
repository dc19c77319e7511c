// The rule of a probe-peer step. It is done when both servers list each other as connected members, and the server that ran it lists the
// new one by the probed name.

import { probedServer, type StepOf } from '../../../../shared/model/plan/step.ts';
import type { Gluster, Peer } from '../../../../shared/model/report/gluster.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../cluster/cluster.ts';
import { describeUnread, unreadOn } from '../../cluster/unread.ts';
import { closedPoolGates } from '../../gates/pool-gates.ts';
import { describePeerState } from '../../pool/disconnected.ts';
import { findClones } from '../../pool/find-clones.ts';
import { whyNoIpv6Probe } from '../../pool/ipv6.ts';
import { whyTooNewToJoin } from '../../pool/mixed-versions.ts';
import {
  changeByCommand,
  failed,
  ownServer,
  partial,
  type StepObservation,
  type StepRule,
  unknown,
} from '../step-rule.ts';

type ProbePeer = StepOf<'probe-peer'>;

export const probePeerRule: StepRule<'probe-peer'> = {
  ...changeByCommand,

  observe(step, cluster) {
    const [told, other] = [serverNamed(cluster, step.server), serverNamed(cluster, probedServer(step))];
    if (!hasGlusterd(told)) return unknown(`no recent data about glusterd on ${step.server}`);
    if (!hasGlusterd(other)) return unknown(`no recent data about glusterd on ${probedServer(step)}`);
    return lookBetween(step, told, other);
  },

  witnesses: bothServers,

  awaitsOperator: (step, cluster) => whyNoIpv6Probe(bothServers(step, cluster), step.name),

  whyNotYet(step, cluster) {
    const names = [step.server, probedServer(step)];
    const members = cluster.servers.flatMap((server) =>
      names.includes(server.name) && server.gluster !== null
        ? [{ uuid: server.gluster.uuid, name: server.name, server }]
        : [],
    );
    // A member that is offline learns of the new server only after it is back.
    const away = serverNamed(cluster, step.server)?.gluster?.peers.find(({ isConnected }) => !isConnected);
    if (away !== undefined) return `${step.server} sees ${away.hostNames[0]} as disconnected`;
    const [unread] = unreadOn(ownServer(step, cluster), 'peer');
    if (unread !== undefined) return describeUnread(step.server, unread.entry);
    const question = { cluster, members, names, isForming: true };
    return closedPoolGates(question, ['names-agree', 'ports-reachable'])[0] ?? null;
  },
};

function bothServers(step: ProbePeer, cluster: Cluster): ClusterServer[] {
  return [serverNamed(cluster, step.server), serverNamed(cluster, probedServer(step))].flatMap(
    (server) => server ?? [],
  );
}

type GlusterServer = ClusterServer & { readonly gluster: Gluster };

function hasGlusterd(server: ClusterServer | undefined): server is GlusterServer {
  return server?.isFresh === true && server.gluster !== null;
}

function lookBetween(step: ProbePeer, told: GlusterServer, other: GlusterServer): StepObservation {
  const [clone] = findClones([told, other]);
  if (clone !== undefined) return failed(clone.sentence);
  const { uuid, peers } = other.gluster;
  if (step.peer !== null && uuid !== step.peer)
    return failed(`glusterd on ${other.name} is ${uuid} now, and the step was written for ${step.peer}`);
  const mine = told.gluster.peers.find((peer) => peer.uuid === uuid);
  const theirs = peers.find((peer) => peer.uuid === told.gluster.uuid);
  if (mine === undefined && theirs === undefined) {
    const [stranger] = peers;
    if (stranger !== undefined)
      return failed(`${other.name} is in another pool already, with ${stranger.hostNames[0]}`);
    // The plan does not know the version of a glusterd that it has to start first.
    const tooNew = whyTooNewToJoin(other, told);
    return tooNew === null ? { kind: 'absent' } : failed(tooNew);
  }
  if (mine?.isMember !== true || !mine.isConnected) return notJoined(told, other, mine);
  if (theirs?.isMember !== true || !theirs.isConnected) return notJoined(other, told, theirs);
  return mine.hostNames.includes(step.name) ? { kind: 'shown', note: null } : { kind: 'absent' };
}

function notJoined(observer: ClusterServer, other: ClusterServer, peer: Peer | undefined): StepObservation {
  const state = peer === undefined ? null : `"${peer.state}"${peer.isConnected ? '' : ', disconnected'}`;
  return partial(describePeerState([observer.name], other.name, state));
}
