// Tracks entries that show a sign of tampering or of an interrupted move. PURE. An entry is confirmed if it shows the same sign at a second
// look some time later. All are checked repeatedly and removed once they are fixed.
import { type Static, Type } from 'typebox';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { longestEntryPath } from '../../../../shared/model/entry-names.ts';
import { type BrickWalk, foundFiles, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { firstDamaged, tamperKinds } from '../../../../shared/model/report/damaged-files.ts';
import { OneOf } from '../../../../shared/model/schema.ts';
import { lettersOfText, plainTextOf } from '../../brick/entry.ts';
import { type Sign, signs } from './judge-entry.ts';

/** For all paths together. They must fit in one answer of the reader, and a path can have any length. */
export const mostWatchedChars = 2 * 1024 ** 2;

export const Watched = Type.Object({
  /** A text of `pathText`, relative to the brick. */
  path: Type.String(),
  kind: OneOf(signs),
  inode: Type.Integer(),
  modifiedAt: Type.Integer(),
  /** Time of the last look, ms since 1970. */
  lookedAt: Type.Integer(),
  isBelieved: Type.Boolean(),
});
export type Watched = Static<typeof Watched>;

export type Suspect = Pick<Watched, 'path' | 'kind' | 'inode' | 'modifiedAt'>;
/** What a look finds at a path; null if the entry is missing or shows no sign. */
export type Found = Suspect | null | 'unreadable';

/** Adds the first look at each new suspect. `wasFull` says that some had no room. */
export function addSuspects(
  before: readonly Watched[],
  suspects: readonly Suspect[],
  now: number,
): { watched: Watched[]; wasFull: boolean } {
  const known = new Set(before.map(({ path }) => path));
  const all = [
    ...before,
    ...suspects.filter(({ path }) => !known.has(path)).map((each) => firstLook(each, now)),
  ];
  const watched: Watched[] = [];
  let chars = 0;
  for (const item of all) {
    if (watched.length === mostWatched || chars + item.path.length > mostWatchedChars) continue;
    watched.push(item);
    chars += item.path.length;
  }
  return { watched, wasFull: watched.length < all.length };
}

/** Returns the entries whose next look is due, `againMs` after the last. Confirmed ones are due each minute, which shows a repair. */
export function dueForLook(watched: readonly Watched[], againMs: number, now: number): Watched[] {
  return watched.filter(({ lookedAt, isBelieved }) =>
    isOver(lookedAt, isBelieved ? Math.min(againMs, minuteMs) : againMs, now),
  );
}

/** Updates `watched` with another look at the entries in `found`, by path. An unreadable one is neither confirmed nor cleared. */
export function lookedAgain(
  watched: readonly Watched[],
  found: ReadonlyMap<string, Found>,
  now: number,
): Watched[] {
  return watched.flatMap((item) => {
    const again = found.get(item.path);
    if (again === undefined) return item;
    if (again === null) return [];
    if (again === 'unreadable') return { ...item, lookedAt: Math.round(now) };
    return isSame(item, again)
      ? { ...item, lookedAt: Math.round(now), isBelieved: true }
      : firstLook(again, now);
  });
}

/** The confirmed entries, as a report has them. */
export function summarize(
  watched: readonly Watched[],
): Pick<BrickWalk, 'tampered' | 'halfMoved' | 'damaged'> {
  const confirmed = watched.filter(({ isBelieved }) => isBelieved);
  const filesWith = (sign: Sign) =>
    foundFiles(
      confirmed.filter(({ kind }) => kind === sign).map(({ path }) => plainTextOf(lettersOfText(path))),
    );
  const halfMoved = filesWith('half-moved');
  const damaged = firstDamaged(
    // A longer path fits in no report, and must not keep the others out of it.
    confirmed
      .filter(({ path }) => path.length <= longestEntryPath)
      .map(({ kind, path }) => ({ sign: kind, path })),
  );
  return {
    tampered: tamperKinds.flatMap((kind) => {
      const files = filesWith(kind);
      return files === null ? [] : { kind, ...files };
    }),
    ...(halfMoved !== null && { halfMoved }),
    ...(damaged.length > 0 && { damaged }),
  };
}

/** Whether `ms` have passed since `at`; also true if the clock was set back. */
export function isOver(at: number, ms: number, now: number): boolean {
  return now < at || now - at >= ms;
}

function firstLook(suspect: Suspect, now: number): Watched {
  return { ...suspect, lookedAt: Math.round(now), isBelieved: false };
}

/** A file that is being written gets its time at the end, so the time must match. For other signs the same file is enough. */
function isSame(item: Watched, { kind, inode, modifiedAt }: Suspect): boolean {
  return item.kind === kind && item.inode === inode && (kind !== 'changed' || item.modifiedAt === modifiedAt);
}
