// Chooses the next server to probe. PURE. Neighbours take turns, so each is probed every few seconds. One probe in five goes to one of the
// other servers, so every pair of servers is covered in bounded time.
import type { ServerName } from '../../shared/model/names.ts';

/** One probe in this many goes to a server that is not a neighbour. */
export const othersEvery = 5;

export interface Rounds {
  /** Replaces `neighbours` and `others`, and continues from the current position if possible. */
  set(neighbours: readonly ServerName[], others: readonly ServerName[]): void;
  /** Whether there are servers besides the neighbours. */
  hasOthers(): boolean;
  /** Returns the next server, or null if there is none. `extra` are other servers with problems, which take turns with the neighbours. */
  next(extra: readonly ServerName[]): ServerName | null;
}

export function createRounds(): Rounds {
  let neighbours: readonly ServerName[] = [];
  let others: readonly ServerName[] = [];
  let cycle: ServerName[] = [];
  let lastOther: ServerName | null = null;
  let count = 0;

  function nextOther(): ServerName | null {
    const at = lastOther === null ? -1 : others.indexOf(lastOther);
    lastOther = others[(at + 1) % others.length] ?? null;
    return lastOther;
  }

  return {
    set(nextNeighbours, nextOthers) {
      neighbours = nextNeighbours;
      others = nextOthers;
      const known = new Set(neighbours);
      cycle = cycle.filter((name) => known.has(name));
    },
    hasOthers: () => others.length > 0,
    next(extra) {
      count += 1;
      if (others.length > 0 && count % othersEvery === 0) return nextOther();
      if (cycle.length === 0) cycle = [...new Set([...neighbours, ...extra])];
      return cycle.shift() ?? null;
    },
  };
}
