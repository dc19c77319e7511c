// Measures how long entries stay in a brick's heal index. On a dispersed volume every file that is being written has an entry for a short
// time, while real pending heals stay. The entries are links to one common file and have no timestamp of their own, so they are remembered
// between looks.
import { lingeringMs } from '../../../shared/model/brick.ts';

/** Maximum number of remembered entries per brick. In a larger index, all entries count as lingering. */
const mostRemembered = 10_000;
/** Maximum number of remembered bricks, equal to the limit of a report. */
const mostBricks = 1_000;

/**
 * Stores the entries of a look and returns the number of lingering ones. Takes the brick's path, its PID, its entries, and the time (ms
 * since 1970).
 */
export type HealMarks = (
  path: string,
  pid: number | null,
  marks: readonly string[],
  now: number,
) => number | null;

interface Watched {
  readonly pid: number | null;
  readonly since: number;
  readonly lookedAt: number;
  readonly firstSeen: ReadonlyMap<string, number>;
}

/**
 * Counts the entries that were present at every look for at least `lingeringMs`. Returns null until the brick was observed for that long,
 * by looks at short intervals and with the same process. Otherwise the age of the entries is unknown.
 */
export function createHealMarks(): HealMarks {
  const bricks = new Map<string, Watched>();
  return (path, pid, marks, now) => {
    const last = bricks.get(path);
    const gapMs = now - (last?.lookedAt ?? Number.NEGATIVE_INFINITY);
    const isSame = last !== undefined && last.pid === pid && gapMs >= 0 && gapMs < lingeringMs;
    const before = isSame ? last : { since: now, firstSeen: new Map<string, number>() };
    const firstSeen = new Map(
      marks.slice(0, mostRemembered).map((mark) => [mark, before.firstSeen.get(mark) ?? now]),
    );
    if (last === undefined && bricks.size >= mostBricks) bricks.clear();
    bricks.set(path, { pid, since: before.since, lookedAt: now, firstSeen });
    if (marks.length > mostRemembered) return marks.length;
    if (pid === null || now - before.since < lingeringMs) return null;
    return [...firstSeen.values()].filter((at) => now - at >= lingeringMs).length;
  };
}
