// Tracks the phases of a server's maintenance. It ends when the server is online and healed, or at its time limit. After a completed
// maintenance the next server follows.

import { isSameJson } from '../../../shared/lib/same-json.ts';
import { atTime, minuteMs } from '../../../shared/lib/time.ts';
import type { Maintenance, MaintenancePhase } from '../../../shared/model/maintenance.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { brickKey } from '../cluster/brick-up.ts';
import { brickSpec, type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { freshBeatMs, type State } from '../cluster/state.ts';
import { setsOn } from '../gates/lost-access.ts';
import { pendingHeals } from '../gates/outage-gates.ts';
import { findDisconnected } from '../pool/disconnected.ts';
import { isServing } from '../pool/mesh/find-gone.ts';
import { relevantEvidence } from '../pool/mesh/relevant-evidence.ts';
import { describeUnreachable, unreachablePairs } from '../pool/mesh/unreachable-pairs.ts';
import { poolWith } from '../pool/pool.ts';
import { describeCrashed } from '../redundancy/crashed-bricks.ts';
import { describeUnfilled } from '../redundancy/unfilled-bricks.ts';
import { findObstacles } from './foresee-outage.ts';

/** How long a server must be healthy before the next one may go down: its services start one after another. */
export const settledMs = minuteMs;

/** The same if the work is reported as done but the server was never seen offline: it may still be shutting down. */
export const unseenMs = 2 * minuteMs;

export interface Progress {
  readonly phase: MaintenancePhase;
  /** The open conditions, one sentence each. */
  readonly reasons: readonly string[];
}

export function progressOf(state: State, cluster: Cluster, maintenance: Maintenance): Progress {
  const server = serverNamed(cluster, maintenance.server);
  if (isOffline(state, cluster, server)) return { phase: 'offline', reasons: [] };
  const isReturning = maintenance.leftAt !== null || maintenance.doneAt !== null;
  if (server?.isFresh !== true) {
    const reasons = [`no recent data from ${maintenance.server}`];
    return { phase: isReturning ? 'returning' : 'waiting', reasons };
  }
  if (isReturning) return { phase: 'returning', reasons: whyNotBack(state, cluster, server) };
  const obstacles = findObstacles(state, cluster, server);
  return { phase: obstacles.length === 0 ? 'ready' : 'waiting', reasons: obstacles };
}

export interface Followed {
  /** The same object if nothing has changed. */
  readonly intent: ClusterIntent;
  /** What has ended, in one sentence; null if nothing has. */
  readonly message: string | null;
  /** When it may change without a new report, ms since 1970. */
  readonly wakeAt: number | null;
}

export function followMaintenance(state: State, cluster: Cluster): Followed {
  const { intent } = state;
  const { now } = cluster;
  if (intent.maintenance === undefined) return { intent, message: null, wakeAt: null };
  const maintenance = notAhead(intent.maintenance, now);
  const { server, endsAt, leftAt, doneAt, wellSince } = maintenance;
  if (now >= endsAt) {
    const message = `the maintenance of ${server} has ended at its limit, ${atTime(endsAt)}`;
    return { intent: withoutMaintenance(intent), message, wakeAt: null };
  }
  const { phase, reasons } = progressOf(state, cluster, maintenance);
  const isWell = phase === 'returning' && reasons.length === 0;
  const since = isWell ? (wellSince ?? now) : null;
  const settledAt =
    since === null ? null : Math.max(since + settledMs, leftAt === null ? (doneAt ?? 0) + unseenMs : 0);
  if (settledAt !== null && now >= settledAt)
    return {
      intent: beginNext(intent, maintenance, now),
      message: `the maintenance of ${server} is over: it is online and healed`,
      wakeAt: now,
    };
  const left = phase === 'offline' ? (leftAt ?? now) : leftAt;
  const { backAt = now, ...rest } = maintenance;
  const isBack = left !== null && serverNamed(cluster, server)?.isFresh === true;
  const followed = { ...rest, leftAt: left, wellSince: since, ...(isBack && { backAt }) };
  return {
    intent: isSameJson(followed, intent.maintenance) ? intent : { ...intent, maintenance: followed },
    message: null,
    wakeAt: settledAt ?? endsAt,
  };
}

/** The maintenance without times in the future, which remain after the clock was set back and would block all plans. */
function notAhead(maintenance: Maintenance, now: number): Maintenance {
  const { endsAt, limitMs, leftAt, doneAt, wellSince } = maintenance;
  return {
    ...maintenance,
    endsAt: Math.min(endsAt, now + limitMs),
    leftAt: leftAt && Math.min(leftAt, now),
    doneAt: doneAt && Math.min(doneAt, now),
    wellSince: wellSince && Math.min(wellSince, now),
  };
}

/** Starts the maintenance of the first of `servers`; the others follow in turn. */
export function beginMaintenance(
  [server, ...next]: readonly [ServerName, ...ServerName[]],
  {
    limitMs,
    reason,
    by,
    total,
    allowOutage = [],
    allowLockLoss,
  }: Pick<Maintenance, 'limitMs' | 'reason' | 'by' | 'total' | 'allowOutage' | 'allowLockLoss'>,
  now: number,
): Maintenance {
  const seen = { leftAt: null, doneAt: null, wellSince: null };
  return {
    server,
    startedAt: now,
    endsAt: now + limitMs,
    limitMs,
    reason,
    by,
    ...seen,
    next,
    total,
    ...(allowOutage.length > 0 && { allowOutage }),
    ...(allowLockLoss && { allowLockLoss }),
  };
}

export function withoutMaintenance({ maintenance: _, ...rest }: ClusterIntent): ClusterIntent {
  return rest;
}

function beginNext(intent: ClusterIntent, { next, ...maintenance }: Maintenance, now: number): ClusterIntent {
  const [first, ...others] = next;
  if (first === undefined) return withoutMaintenance(intent);
  return { ...intent, maintenance: beginMaintenance([first, ...others], maintenance, now) };
}

/**
 * A coordinator that has just started, or that receives no messages at all, cannot tell whether this server is down. A server whose glusterd
 * still responds to the others is not: only its agent is.
 */
function isOffline(
  { steadySince }: State,
  { servers, now }: Cluster,
  server: ClusterServer | undefined,
): boolean {
  const { reportAt = 0, beatAt = 0 } = server?.state ?? {};
  const silentSince = Math.max(steadySince, reportAt, beatAt ?? 0);
  const hearsOthers = servers.length < 2 || servers.some((other) => other !== server && other.isFresh);
  if (server?.isFresh === true || !hearsOthers || now - silentSince < freshBeatMs) return false;
  const evidence = relevantEvidence({ servers, now });
  return server === undefined || evidence === null || !isServing(evidence, server.name);
}

function whyNotBack({ unfilledSince = {} }: State, cluster: Cluster, server: ClusterServer): string[] {
  const { name, gluster, role } = server;
  if (role === 'client') return [];
  if (gluster === null) return [`glusterd on ${name} does not respond`];
  const pool = poolWith(cluster, gluster.uuid);
  const disconnected = findDisconnected(pool).get(gluster.uuid);
  // A restart can load another firewall, and gives the bricks other ports.
  const members = new Set(pool.flatMap((member) => member.server?.name ?? []));
  const blocked = unreachablePairs(cluster, members).filter(({ to }) => to === name);
  const sets = setsOn(cluster, server);
  const own = sets.flatMap(({ set }) => set.bricks).filter((member) => member.server === server);
  const down = own.filter(({ isUp }) => isUp !== true);
  // The first sign counts, because the next server would otherwise go down before it is confirmed.
  const unfilled = describeUnfilled(
    sets.flatMap(({ volume: { volume }, set }) =>
      set.bricks.filter(
        (member) => member.server === server && brickKey(volume.id, member.brick) in unfilledSince,
      ),
    ),
  );
  return [
    ...(disconnected === undefined ? [] : [disconnected]),
    ...describeUnreachable(blocked),
    ...down.map(
      ({ brick, isUp }) => `${brickSpec(brick)} is ${isUp === false ? 'down' : 'in an unknown state'}`,
    ),
    ...pendingHeals(setsOn(cluster, server)),
    ...[unfilled ?? [], describeCrashed(own) ?? []].flat(),
  ];
}
