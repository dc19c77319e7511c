// The state of one server that this agent probes. PURE: times are passed in as ms since 1970.

import { hasAnswered, type ProbeResult, type Reach, type Reading } from '../../shared/model/mesh/view.ts';
import type { HostName, ServerName } from '../../shared/model/names.ts';
import type { Suspicion } from './suspicion.ts';

export interface Watched {
  readonly server: ServerName;
  reach: Reach | 'unknown';
  result: ProbeResult;
  host: HostName;
  address: string | null;
  probedAt: number;
  answeredAt: number | null;
  suspicion: Suspicion | null;
  /** Number of helpers that did and did not reach it, from the last suspicion that was not cleared. */
  helpers: { reached: number; failed: number };
  /** The brick ports that were probed, with the last result and the number of failures in a row. */
  readonly bricks: Map<number, { result: ProbeResult; failures: number; isClosed: boolean }>;
  /** Index of the next brick port to probe. */
  turn: number;
}

/** Creates the state of an unknown server; `turn` is the index of the first brick port to probe. */
export function watch(server: ServerName, turn: number): Watched {
  return {
    server,
    reach: 'unknown',
    result: 'failed',
    host: server,
    address: null,
    probedAt: 0,
    answeredAt: null,
    suspicion: null,
    helpers: { reached: 0, failed: 0 },
    bricks: new Map(),
    turn,
  };
}

/**
 * Stores the result of a connection to a brick port. The port counts as closed after `needed` failures in a row. Returns `doubtful` for a
 * failure before that, and `cleared` if a doubtful port is open.
 */
export function learnBrick(
  watched: Watched,
  port: number,
  result: ProbeResult,
  needed: number,
): 'open' | 'cleared' | 'doubtful' | 'closed' {
  const before = watched.bricks.get(port) ?? { failures: 0, isClosed: false };
  const failures = result === 'open' ? 0 : before.failures + 1;
  const isClosed = failures >= needed || (before.isClosed && failures > 0);
  watched.bricks.set(port, { result, failures, isClosed });
  if (isClosed) return 'closed';
  if (failures > 0) return 'doubtful';
  return before.failures > 0 && !before.isClosed ? 'cleared' : 'open';
}

/** Whether this agent sees a problem with the server. */
export function isInTrouble(watched: Watched): boolean {
  if (watched.reach === 'suspect' || watched.reach === 'unreachable') return true;
  for (const { isClosed } of watched.bricks.values()) if (isClosed) return true;
  return false;
}

/** Returns the reading for a view at `now`; null while nothing is known. */
export function readingOf(watched: Watched, now: number): Reading | null {
  const { server, host, address, reach, result, probedAt, answeredAt, suspicion } = watched;
  if (reach === 'unknown') return null;
  const helpers =
    suspicion === null
      ? watched.helpers
      : { reached: suspicion.reached.size, failed: suspicion.confirmed.size };
  return {
    server,
    ...(host !== server && { host }),
    address,
    reach,
    result,
    probedAgoMs: ageOf(probedAt, now),
    answeredAgoMs: answeredAt === null ? null : ageOf(answeredAt, now),
    helpers,
    open: [...watched.bricks].filter(([, { result }]) => result === 'open').map(([port]) => port),
    closed: closedOf(watched),
  };
}

/** Returns the parts of a reading whose change triggers a view; ages are left out. */
export function newsOf(watched: Watched): string | null {
  const { reach, result, address } = watched;
  if (reach === 'unknown') return null;
  const how = hasAnswered(result) ? result : 'no answer';
  return JSON.stringify([reach, how, address, closedOf(watched)]);
}

/** Returns the brick ports that count as closed. */
export function closedOf({ bricks }: Watched): Reading['closed'] {
  return [...bricks].filter(([, { isClosed }]) => isClosed).map(([port, { result }]) => ({ port, result }));
}

function ageOf(at: number, now: number): number {
  return Math.max(0, Math.round(now - at));
}
