// Writes the steps that retire a server: each of its bricks is moved elsewhere and healed before the next, then the server leaves the pool.
// A crash between two steps leaves an intact pool that still includes the server.

import { counted } from '../../../shared/lib/counted.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { concerns, type GoalOf } from '../../../shared/model/plan/goal.ts';
import type { Candidate } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, type ClusterVolume, type Subvolume, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import type { Reservation } from '../placement/placement-request.ts';
import { sharingSources } from '../placement/reservations.ts';
import { contentOf } from '../placement/shared-disks.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { contextOf } from '../plans/policy-of.ts';
import { writePlan } from '../plans/write-plan.ts';
import {
  type BrickInSet,
  filledHoleBytes,
  isNeededWhileAlive,
  sourceOf,
} from '../redundancy/brick-in-set.ts';
import { type Move, planReplacement, type Replacement } from './plan-replacement.ts';
import { planSuccession, resumeSuccession } from './plan-succession.ts';
import { spaceWith } from './space-with.ts';

export interface RetiringBrick {
  readonly volume: ClusterVolume;
  readonly found: BrickInSet;
}

/** Finds another place for each brick, as if the previous ones had already moved. */
export function placeMoves(
  state: State,
  cluster: Cluster,
  leaving: ServerName,
  bricks: readonly RetiringBrick[],
): Move[] {
  const taken: Reservation[] = [];
  const moved = new Set<Subvolume | undefined>();
  // These come last, at most one per volume, because they change the number of its bricks.
  const resumed = new Map<ClusterVolume, Move>();
  const placed = bricks.flatMap(({ volume, found }) => {
    const set = volume.subvolumes[found.index];
    if (moved.has(set)) return [];
    const isWhole = isNeededWhileAlive(cluster, volume, found);
    if (isWhole) moved.add(set);
    const besides = takenBeside(taken, sourceOf(volume, found, isWhole));
    const input = { ...contextOf(state, cluster, volume), found, leaving, taken: besides };
    const replacement = isWhole ? planSuccession(input) : planReplacement(input);
    const remainder = isWhole && !resumed.has(volume) ? resumeSuccession(input, replacement) : null;
    if (remainder !== null) {
      resumed.set(volume, remainder);
      return [];
    }
    taken.push(...takenBy(replacement, { volume, found }, isWhole));
    return replacement;
  });
  return [...placed, ...resumed.values()];
}

/** What earlier moves take from a brick that asks for room for its whole `source`, which includes the earlier bricks from there. */
export function takenBeside(taken: readonly Reservation[], source: string | undefined): Reservation[] {
  return sharingSources(
    taken.map((each) => (source !== undefined && each.source === source ? { ...each, bytes: 0 } : each)),
  );
}

/** What the move of a brick, or of its whole subvolume, takes on each new slot. */
export function takenBy(
  { steps, placement }: Replacement,
  { volume, found }: RetiringBrick,
  isWhole: boolean,
): Reservation[] {
  const source = sourceOf(volume, found, isWhole);
  const held = Math.max(...[found.member, ...found.others].map(({ heldBytes }) => heldBytes ?? 0));
  const chosen = steps === null ? [] : placement.sets.flatMap((each) => each.bricks);
  return chosen.map(({ server, slot, path, isArbiter }) => ({
    server,
    mountPoint: slot.slot.mountPoint,
    volume: volume.volume.name,
    bytes: contentOf(held, isArbiter) + (isWhole ? 0 : filledHoleBytes(volume, found.others)),
    isProposal: false,
    ...(isArbiter ? { arbiterPath: path } : { source }),
  }));
}

/** The plan with these moves, after which `server` detaches the retired one from the pool; dated `cluster.now`. */
export function planRetirement(
  state: State,
  cluster: Cluster,
  goal: GoalOf<'retire'>,
  moves: readonly Move[],
  server: ServerName,
): PlanFor<'retire'> {
  const volumes = cluster.volumes.filter(({ volume }) => concerns(goal, volume.id));
  const known = serverNamed(cluster, server)?.gluster?.peers.find(({ uuid }) => uuid === goal.peer);
  const name = (known?.hostNames[0] ?? goal.server) as ServerName;
  const moving = withoutRepeats(moves.flatMap((move) => move.steps ?? []));
  const steps: Step[] = [...moving, { kind: 'detach-peer', server, peer: goal.peer, name }];
  const last = moves.flatMap(({ placement }) => placement ?? []).at(-1);
  return writePlan(state, cluster, goal, steps, {
    reasons: [
      moves.length === 0
        ? `${goal.server} has no brick of any volume`
        : `${counted(moves.length, 'brick')} of ${goal.server} ${moves.length === 1 ? 'moves to another slot' : 'move to other slots, each healed before the next'}`,
      ...new Set(moves.flatMap(({ reasons }) => reasons.slice(1))),
    ],
    risks: moves.flatMap(({ risks = [] }) => risks),
    before: spaceWith(cluster, volumes, []),
    after: spaceWith(cluster, volumes, moving),
    placement: last && { ...last, candidates: candidatesOf(moves) },
  });
}

/** An option that is turned off for one subvolume need not be turned off again for the next. */
function withoutRepeats(steps: readonly Step[]): Step[] {
  const turnedOff = new Set<string | null>();
  return steps.filter((step) => {
    if (step.kind !== 'set-option') return true;
    const isRepeat = turnedOff.has(step.volumeId);
    turnedOff.add(step.volumeId);
    return !isRepeat;
  });
}

/** Each slot once: as chosen for any brick, or else as last considered. */
export function candidatesOf(moves: readonly Move[]): Candidate[] {
  const seen = new Map<string, Candidate>();
  for (const candidate of moves.flatMap(({ placement }) => placement?.candidates ?? [])) {
    const key = `${candidate.server} ${candidate.slot}`;
    if (seen.get(key)?.verdict !== 'chosen') seen.set(key, candidate);
  }
  return [...seen.values()];
}
