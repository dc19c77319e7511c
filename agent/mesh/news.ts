// Decides when views are sent and what they contain. PURE. A change is sent at once and twice more, because the bus may lose messages. The
// full view every 30 s covers any change that was still lost.

import { mostReadings, type Reading } from '../../shared/model/mesh/view.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { isInTrouble, newsOf, readingOf, type Watched } from './watched.ts';

const fullEveryMs = 30_000;
/** Fraction of the interval, in both directions, so agents that start together do not keep sending together. */
const jitter = 0.1;
/** The first full view of a new roster is sent after each server on it was probed once. */
const firstFullMs = 7_000;
/** Changes within this time are sent together. */
const gatherMs = 400;
/** A round can take longer than the time between two full views, and a missing neighbour closes gates. */
const neighbourKeptMs = 75_000;
const timesSaid = 3;
const sayAgainMs = 1_000;

export interface ViewDraft {
  readonly isFull: boolean;
  readonly readings: Reading[];
}

export interface News {
  /** Call when the state of `watched` may have changed. */
  notice(watched: Watched): void;
  /** Sends the state of `watched` once more even if it has not changed, because other agents asked for it. */
  repeat(watched: Watched): void;
  /** Call for a new roster; a full view follows soon. */
  beginAnew(now: number): void;
  /** Makes a full view due at `now`. */
  sayAll(now: number): void;
  /** Whether a view is due at `now`, or a change is still to be sent. */
  isWaiting(now: number): boolean;
  /** Returns the view due at `now`, or null. */
  due(watched: ReadonlyMap<ServerName, Watched>, now: number): ViewDraft | null;
  /** Time of the last full view but one. Servers that were not probed since are no longer included. */
  forgottenBefore(): number;
}

/** Starts without sent views; `random` returns 0 to 1. */
export function createNews(random: () => number, isNeighbour: (server: ServerName) => boolean): News {
  const said = new Map<ServerName, string>();
  const toSay = new Map<ServerName, { times: number; at: number }>();
  let nextFullAt = 0;
  let lastFullAt = 0;
  let fullBefore = 0;
  let spokeAt = 0;

  function full(watched: ReadonlyMap<ServerName, Watched>, now: number): ViewDraft {
    nextFullAt = now + fullEveryMs * (1 + jitter * (2 * random() - 1));
    [fullBefore, lastFullAt] = [lastFullAt, now];
    for (const server of said.keys()) if (!watched.has(server)) said.delete(server);
    const isKept = ({ server, probedAt }: Watched) =>
      probedAt >= fullBefore || (now - probedAt < neighbourKeptMs && isNeighbour(server));
    const recent = [...watched.values()]
      .filter((each) => isKept(each) || isInTrouble(each))
      .sort((a, b) => Number(isInTrouble(b)) - Number(isInTrouble(a)) || b.probedAt - a.probedAt);
    return { isFull: true, readings: readingsOf(recent.slice(0, mostReadings), now) };
  }

  return {
    notice(watched) {
      const news = newsOf(watched);
      if (news === null || said.get(watched.server) === news) return;
      const isFirst = !said.has(watched.server);
      said.set(watched.server, news);
      // A new healthy server can wait for the next full view.
      if (isFirst && watched.reach === 'answers' && watched.result === 'open' && !isInTrouble(watched))
        return;
      // A suspicion ends before it could be repeated.
      const times = watched.reach === 'suspect' ? 1 : timesSaid;
      toSay.set(watched.server, { times, at: 0 });
    },
    repeat(watched) {
      if (!toSay.has(watched.server)) toSay.set(watched.server, { times: 1, at: 0 });
    },
    beginAnew(now) {
      const firstAt = now + firstFullMs * (1 + random() / 2);
      nextFullAt = nextFullAt <= now ? firstAt : Math.min(nextFullAt, firstAt);
    },
    sayAll(now) {
      nextFullAt = now;
    },
    isWaiting: (now) => toSay.size > 0 || now >= nextFullAt,
    due(watched, now) {
      if (now >= nextFullAt) return full(watched, now);
      if (now - spokeAt < gatherMs) return null;
      const dueNow = [...toSay].filter(([, { at }]) => at <= now).slice(0, mostReadings);
      if (dueNow.length === 0) return null;
      spokeAt = now;
      const changed: Watched[] = [];
      for (const [server, { times }] of dueNow) {
        if (times <= 1) toSay.delete(server);
        else toSay.set(server, { times: times - 1, at: now + sayAgainMs });
        const each = watched.get(server);
        if (each !== undefined) changed.push(each);
      }
      return { isFull: false, readings: readingsOf(changed, now) };
    },
    forgottenBefore: () => fullBefore,
  };
}

/** A suspicion is no fault yet: on a busy server, every late probe would wake a quiet agent for minutes. */
export function showsNewFault({ isFull, readings }: ViewDraft): boolean {
  const isFault = ({ reach, result, closed }: Reading): boolean =>
    closed.length > 0 || (reach !== 'suspect' && result !== 'open');
  return !isFull && readings.some(isFault);
}

function readingsOf(watched: readonly Watched[], now: number): Reading[] {
  return watched.map((each) => readingOf(each, now)).filter((reading) => reading !== null);
}
