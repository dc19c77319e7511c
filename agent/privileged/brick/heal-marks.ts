// Measures how long entries stay in a brick's heal index. On a dispersed volume every file that is being written has an entry for a short
// time, while real pending heals stay. The entries are links to one common file and have no timestamp of their own, so they are remembered
// between looks.
import { lingeringMs } from '../../../shared/model/report/brick.ts';
import type { HealIndex } from './read-heal-index.ts';

/** Maximum number of remembered bricks, equal to the limit of a report. */
const mostBricks = 1_000;

/**
 * Stores the entries of a look and returns the number of lingering ones. Takes the brick's path, its PID, its index, and the time (ms
 * since 1970).
 */
type CountMarks = (
  path: string,
  pid: number | null,
  index: Pick<HealIndex, 'count' | 'marks'>,
  now: number,
) => number | null;

export interface HealMarks extends CountMarks {
  /** The part of `marks` that was lingering at the last look at the brick. */
  lingering(path: string, marks: readonly string[]): string[];
  /** Returns the time of the first look at each mark of the brick; undefined if it is not remembered. */
  firstSeen(path: string): (gfid: string) => number | undefined;
}

interface Watched {
  readonly pid: number | null;
  readonly since: number;
  readonly lookedAt: number;
  /** The entries and the time of their first look. A map of their names would need ten times the memory. */
  readonly ids: Float64Array;
  readonly firstSeen: Float64Array;
}

/**
 * Counts the entries that were present at every look for at least `lingeringMs`. Returns null until the brick was observed for that long,
 * by looks at short intervals and with the same process. Otherwise the age of the entries is unknown. In an index that is too large to
 * list, all count as lingering.
 */
export function createHealMarks(): HealMarks {
  const bricks = new Map<string, Watched>();
  const countMarks: CountMarks = (path, pid, { count, marks }, now) => {
    if (marks === null) {
      bricks.delete(path);
      return count;
    }
    const last = bricks.get(path);
    const gapMs = now - (last?.lookedAt ?? Number.NEGATIVE_INFINITY);
    const isSame = last !== undefined && last.pid === pid && gapMs >= 0 && gapMs < lingeringMs;
    const since = isSame ? last.since : now;
    const ids = new Float64Array(marks.map(idOf)).sort();
    const firstSeen = isSame ? firstSeenOf(ids, last, now) : ids.map(() => now);
    if (last === undefined && bricks.size >= mostBricks) bricks.clear();
    bricks.set(path, { pid, since, lookedAt: now, ids, firstSeen });
    if (pid === null || now - since < lingeringMs) return null;
    return firstSeen.filter((at) => now - at >= lingeringMs).length;
  };
  const lingering: HealMarks['lingering'] = (path, marks) => {
    const last = bricks.get(path);
    const old = new Set(
      last?.ids.filter((_, at) => last.lookedAt - (last.firstSeen[at] ?? 0) >= lingeringMs),
    );
    return marks.filter((gfid) => old.has(idOf(gfid)));
  };
  const firstSeen: HealMarks['firstSeen'] = (path) => {
    const last = bricks.get(path);
    const times = new Map(Array.from(last?.ids ?? [], (id, at) => [id, last?.firstSeen[at]]));
    return (gfid) => times.get(idOf(gfid));
  };
  return Object.assign(countMarks, { lingering, firstSeen });
}

/** The last 48 bits of a gfid are random, which is enough to tell the entries of an index apart. */
function idOf(gfid: string): number {
  return Number.parseInt(gfid.slice(-12), 16) || 0;
}

/** The time of the first look at each of `ids`. Both lists are sorted. */
function firstSeenOf(ids: Float64Array, last: Watched, now: number): Float64Array {
  let at = 0;
  return ids.map((id) => {
    while ((last.ids[at] ?? id) < id) at += 1;
    return last.ids[at] === id ? (last.firstSeen[at] ?? now) : now;
  });
}
