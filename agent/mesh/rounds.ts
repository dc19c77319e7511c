// Chooses the next server to probe. PURE. Neighbours take turns, so each is probed every few seconds. One probe in five goes to one of the
// other servers, so every pair of servers is covered in bounded time.
import type { ServerName } from '../../shared/model/names.ts';

/** One probe in this many goes to a server that is not a neighbour. */
export const othersEvery = 5;
/** If there are servers besides the neighbours, one server is probed every so many turns. */
const turnsWithOthers = 2;

export interface Rounds {
  /** Replaces `neighbours` and `others`, and continues from the current position if possible. */
  set(neighbours: readonly ServerName[], others: readonly ServerName[]): void;
  /** Returns the servers of the next `turns`, each once. `extra` are other servers with problems, which take turns with the neighbours. */
  next(turns: number, extra: readonly ServerName[]): ServerName[];
}

export function createRounds(): Rounds {
  let neighbours: readonly ServerName[] = [];
  let others: readonly ServerName[] = [];
  let cycle: ServerName[] = [];
  let lastOther: ServerName | null = null;
  let turn = 0;
  let count = 0;

  function nextServer(extra: readonly ServerName[]): ServerName | null {
    turn = (turn + 1) % (others.length > 0 ? turnsWithOthers : 1);
    if (turn !== 0) return null;
    count += 1;
    if (others.length > 0 && count % othersEvery === 0) return nextOther();
    if (cycle.length === 0) cycle = [...new Set([...neighbours, ...extra])];
    return cycle.shift() ?? null;
  }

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
    next(turns, extra) {
      const servers = new Set(Array.from({ length: turns }, () => nextServer(extra)));
      return [...servers].filter((server) => server !== null);
    },
  };
}
