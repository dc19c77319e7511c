// Retires a server: each of its bricks is moved elsewhere and healed before the next, then the server leaves the pool. If a set would lose
// its last spare copy meanwhile, a new subvolume takes over its files. In distribute volumes each file is on one brick only, so these
// volumes must first be shrunk by that brick.

import { counted } from '../../../shared/lib/counted.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { GoalOf } from '../../../shared/model/plan/goal.ts';
import { brickSpec, type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { noSuchServer } from '../cluster/unknown-names.ts';
import { isPoolKnown } from '../cluster/unknown-volumes.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { whyNotDetachable } from '../gates/detach-gate.ts';
import { closedGatesOfPoolItself, hiddenFrom } from '../gates/pool-gates.ts';
import { closedReplacementGates } from '../gates/replacement-gates.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { closedLayoutGates } from '../gates/volume-gates.ts';
import { assess } from '../hazards/assess.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import { leavingBricks } from '../plans/exchanges.ts';
import type { GoalRule, PlanFor } from '../plans/goal-rule.ts';
import { policiesOf } from '../plans/policy-of.ts';
import { completeProposal } from '../plans/stored-plans.ts';
import { knownNames } from '../pool/known-names.ts';
import { deadMembers, poolWith } from '../pool/pool.ts';
import { findBrick, isNeededWhileAlive } from '../redundancy/brick-in-set.ts';
import { checkRetirement } from './check-retirement.ts';
import { candidatesOf, placeMoves, planRetirement, type RetiringBrick } from './plan-retirement.ts';

export const retireGoal: GoalRule<'retire'> = {
  preview(state, cluster, { server: name }) {
    const server = serverNamed(cluster, name);
    if (server === undefined) return { notFound: noSuchServer({ cluster, state }, name) };
    if (server.gluster === null) return { notFound: `${name} has not reported its glusterd` };
    const goal = goalOf(server, server.gluster.uuid, cluster);
    const never = whyNever(cluster, goal);
    const what = `${name} cannot be retired`;
    if (never.length > 0) return answerWithoutPlan({ kind: 'blocked', what, reasons: never });
    const bricks = bricksToMove(cluster, goal);
    const moves = placeMoves(state, cluster, name, bricks);
    const unplaced = moves.find(({ steps }) => steps === null);
    const remover = memberBeside(cluster, server);
    const gates = gatesNow(state, cluster, goal);
    if (remover === null) gates.unshift(`no other member of the pool of ${name} is online`);
    if (unplaced !== undefined || remover === null) {
      const missing = unplaced === undefined ? [] : [unplaced.missing ?? 'no slot can take a brick'];
      const kind = unplaced === undefined ? 'blocked' : 'no-room';
      const candidates = candidatesOf(unplaced === undefined ? moves : [unplaced]);
      return answerWithoutPlan({ kind, what, reasons: [...missing, ...gates], candidates });
    }
    const check = (plan: PlanFor<'retire'>) => checkRetirement(plan, cluster, policiesOf(state));
    const plan =
      completeProposal(state, cluster, goal, (open) => check(open).length === 0) ??
      planRetirement(state, cluster, goal, moves, remover);
    return answerWithPlan(plan, `${name} can be retired`, `${what} now`, gates, check(plan));
  },

  whyNotNow(state, cluster, { plan }) {
    const bricks = bricksToMove(cluster, plan.goal);
    const moved = new Set(leavingBricks(plan.steps).map(brickSpec));
    const added = bricks.filter(({ found }) => !moved.has(brickSpec(found.member.brick)));
    if (added.length > 0) {
      return `${plan.goal.server} has ${counted(added.length, 'brick')} more now than the plan was written for`;
    }
    return gatesNow(state, cluster, plan.goal)[0] ?? null;
  },

  check: checkRetirement,

  whyObsolete(state, cluster, { goal, steps }) {
    const others = steps.map(({ server }) => server).filter((server) => server !== goal.server);
    if (!isPoolKnown(state, cluster, others)) return null;
    const isMember = cluster.servers.some(
      ({ isFresh, gluster }) => isFresh && gluster?.peers.some(({ uuid }) => uuid === goal.peer),
    );
    return isMember ? null : `${goal.server} is no longer in a pool with an online server`;
  },
};

function goalOf({ name }: ClusterServer, peer: GoalOf<'retire'>['peer'], cluster: Cluster): GoalOf<'retire'> {
  const volumes = cluster.volumes
    .filter(({ volume }) => volume.bricks.some((brick) => brick.peer === peer))
    .map(({ volume }) => ({ volume: volume.name, volumeId: volume.id }));
  return { kind: 'retire', server: name, peer, volumes };
}

function bricksToMove(cluster: Cluster, { peer }: GoalOf<'retire'>): RetiringBrick[] {
  return cluster.volumes.flatMap((volume) =>
    volume.volume.bricks
      .filter((brick) => brick.peer === peer)
      .flatMap((brick) => {
        const found = findBrick(volume, brick);
        return found === undefined ? [] : [{ volume, found }];
      }),
  );
}

/** An online member that can detach the server from the pool, or null. */
function memberBeside(cluster: Cluster, server: ClusterServer): ServerName | null {
  const uuid = server.gluster?.uuid;
  const remover = cluster.servers.find(
    ({ isFresh, gluster, name }) =>
      isFresh && name !== server.name && gluster?.peers.some((peer) => peer.uuid === uuid),
  );
  return remover?.name ?? null;
}

/** What no plan can move off the server: bricks of unsupported volumes, and other parts of these volumes. */
function whyNever(cluster: Cluster, { server: name, peer }: GoalOf<'retire'>): string[] {
  const server = serverNamed(cluster, name);
  const strange = cluster.volumes.filter(({ volume }) => whyUnsupported(volume) !== null);
  if (server === undefined || strange.length === 0) return [];
  const names = new Set<string | null>(knownNames(cluster, server));
  return strange.flatMap(({ volume }) => {
    if (volume.bricks.some((brick) => brick.peer === peer)) return whyUnsupported(volume) ?? [];
    const part = volume.unsupported?.find(({ host }) => names.has(host));
    return part === undefined
      ? []
      : [`${volume.name} has ${part.what} on ${name}, and Mortar cannot move it`];
  });
}

function gatesNow(state: State, cluster: Cluster, goal: GoalOf<'retire'>): string[] {
  const never = whyNever(cluster, goal);
  if (never.length > 0) return never;
  const members = poolWith(cluster, goal.peer);
  const bricks = bricksToMove(cluster, goal);
  if (bricks.length === 0) {
    // No volume changes, but the pool does. The server itself is not needed for that if it is dead.
    const givenUp = deadMembers(members).find(({ uuid }) => uuid === goal.peer);
    const needed = members.filter((member) => member !== givenUp);
    const names = needed.map(({ name }) => name);
    const closed = closedGatesOfPoolItself({ cluster, members: needed, names, ...ongoing(state, cluster) });
    // While this server is online, the dead ones can be retired first. One in maintenance is expected back.
    const mayBeStuck = givenUp !== undefined && state.intent.maintenance === undefined;
    const deadlock = mayBeStuck ? whyNotDetachable(cluster, goal.peer) : null;
    return deadlock === null ? closed : [deadlock, ...closed];
  }
  const all = bricks.flatMap(({ volume, found }) => {
    const input = { cluster, volume, ...ongoing(state, cluster) };
    const hazards = assess({ state, cluster, volume, leaving: [found.member.brick] });
    // Whether the files fit elsewhere is checked when the new subvolume is placed.
    return isNeededWhileAlive(cluster, volume, found)
      ? hazards.obstacles(['add', 'layout', 'remove', 'commit'], closedLayoutGates(input))
      : hazards.obstacles(['replace'], closedReplacementGates(input, found));
  });
  return [...new Set([...all, ...hiddenFrom({ cluster, members })])];
}
