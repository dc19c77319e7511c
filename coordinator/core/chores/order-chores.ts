// Orders the chores that are due (cluster/chore.ts), one at a time in each lane of a server. unasked-table.ts says what stops each kind.

import { sha256Hex } from '../../../shared/lib/hash.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { type Order, ticketLifeMs } from '../../../shared/model/plan/order.ts';
import { laneOf } from '../../../shared/model/plan/step.ts';
import {
  type Chore,
  type ChoreStep,
  type Chores,
  isPending,
  noPlan,
  subjectOf,
  usualRestMs,
} from '../cluster/chore.ts';
import { type Cluster, hasOwnRelease, serverNamed } from '../cluster/cluster.ts';
import { quietServers } from '../cluster/quiet-servers.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { viewCluster } from '../view/view-cluster.ts';
import { dueCounts } from './count-waste.ts';
import { dueCrashChores } from './heal-crashes.ts';
import { dueReclaims, withFreeSpace } from './reclaim-space.ts';
import { duePoolChores } from './relieve-thin-pools.ts';
import { dueResumptions } from './resume-heals.ts';
import { dueSnapshots, isReprieved } from './schedule-snapshots.ts';
import { dueScrubTasks, dueSettlements } from './scrub-bricks.ts';
import { dueStops } from './stop-moves.ts';
import { whyStopped } from './stops.ts';
import { unaskedTable } from './unasked-table.ts';

interface Finder {
  readonly kinds: readonly ChoreStep['kind'][];
  due(state: State, cluster: Cluster, chores: Chores): ChoreStep[];
}

/** The most urgent first. Kinds that take turns share one. */
const finders: readonly Finder[] = [
  { kinds: ['trim-thin-pool', 'extend-thin-pool'], due: duePoolChores },
  { kinds: ['stop-moves'], due: dueStops },
  { kinds: ['mend-brick', 'settle-crash'], due: dueCrashChores },
  { kinds: ['reclaim-space'], due: dueReclaims },
  { kinds: ['count-waste'], due: dueCounts },
  { kinds: ['create-snapshot', 'delete-snapshot'], due: dueSnapshots },
  { kinds: ['settle-crash'], due: dueSettlements },
  { kinds: ['scrub-brick'], due: dueScrubTasks },
  { kinds: ['resume-heals'], due: dueResumptions },
];
const gated = finders.filter(({ kinds }) => kinds.some((kind) => unaskedTable[kind].isGated));
const ungated = finders.filter((finder) => !gated.includes(finder));

/** The chores of `state` that still matter, with those that are ordered now. */
export function orderChores(state: State, cluster: Cluster): Chores {
  const { now } = cluster;
  const chores = new Map<string, Chore>();
  for (const [subject, chore] of state.chores ?? []) {
    const ageMs = now - chore.order.issuedAt;
    const isOvertaken = chore.outcome === null && chore.order.epoch !== state.epoch;
    if (ageMs >= 0 && ageMs < dayMs && !isOvertaken) chores.set(subject, withFreeSpace(chore, cluster));
  }
  const busy = new Set(
    [...chores.values()].flatMap((chore) => (isPending(chore, now) ? laneOn(chore.order.step) : [])),
  );
  for (const step of dueAmong(quietServers(cluster).length > 0 ? ungated : finders, state, cluster, chores)) {
    const server = serverNamed(cluster, step.server);
    const ticket = server?.state.report.ticket;
    if (ticket === undefined || !hasOwnRelease(server) || busy.has(laneOn(step))) continue;
    busy.add(laneOn(step));
    const order = { ...orderOf(step, state.epoch, now), ticket };
    const last = chores.get(subjectOf(step));
    const streak = last !== undefined && now - last.order.issuedAt < usualRestMs ? last.streak + 1 : 0;
    const isRetry = last !== undefined && last.outcome?.kind !== 'done';
    chores.set(subjectOf(step), withFreeSpace({ order, outcome: null, streak, isRetry }, cluster));
  }
  return chores;
}

/** The due chores that pass gates, and so wait until no server is quiet. */
export function gatedChores(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  return dueAmong(gated, state, cluster, chores);
}

function dueAmong(among: readonly Finder[], state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  return among.flatMap(({ due }) => due(state, cluster, chores)).filter((step) => isAllowed(state, step));
}

function isAllowed(state: State, step: ChoreStep): boolean {
  if ('isApproved' in step) return !state.intent.isFrozen;
  return whyStopped(step.kind, state, policyOf(state, step.volume)) === null;
}

function laneOn(step: ChoreStep): string {
  return `${step.server} ${laneOf(step)}`;
}

function orderOf(step: ChoreStep, epoch: number, now: number): Chore['order'] {
  const { server } = step;
  const id = `${epoch}.${noPlan}.${sha256Hex(subjectOf(step)).slice(0, 16)}.${now}`;
  return { id, epoch, plan: noPlan, stepIndex: 0, server, issuedAt: now, deadline: now + ticketLifeMs, step };
}

/** The orders of chores to send at `now`. One that is no longer allowed is withdrawn. */
export function choresToSend(state: State, now: number, cluster: Cluster = viewCluster(state, now)): Order[] {
  return [...(state.chores?.values() ?? [])]
    .filter((chore) => isPending(chore, now))
    .map(({ order }) => {
      const isDue = order.step.kind !== 'delete-snapshot' || !isReprieved(state, cluster, order.step);
      return isDue && isAllowed(state, order.step) ? order : { ...order, isWithdrawn: true };
    });
}
