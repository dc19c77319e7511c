// Tracks entries that show a sign of tampering or of an interrupted move. PURE. An entry is confirmed if it shows the same sign at a second
// look some time later. All are checked repeatedly and removed once they are fixed.
import { type Static, Type } from 'typebox';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import {
  type BrickWalk,
  type FoundFiles,
  foundFiles,
  mostWatched,
} from '../../../../shared/model/report/brick-walk.ts';
import {
  type DamagedFile,
  firstDamaged,
  tamperKinds,
} from '../../../../shared/model/report/damaged-files.ts';
import { OneOf } from '../../../../shared/model/schema.ts';
import { type Entry, type Sign, signs } from '../../brick/judge-entry.ts';

export const Watched = Type.Object({
  path: Type.String(),
  kind: OneOf(signs),
  inode: Type.Integer(),
  modifiedAt: Type.Integer(),
  /** Time of the last look, ms since 1970. */
  lookedAt: Type.Integer(),
  isBelieved: Type.Boolean(),
});
export type Watched = Static<typeof Watched>;

/** The result of a look; null if the entry is missing or shows no sign. */
export type Found = { entry: Entry; kind: Sign } | null;

/** Adds the first look at `found` to `watched`. Returns the same list if it is known or the list is full. */
export function addSuspect(
  watched: readonly Watched[],
  { entry, kind }: NonNullable<Found>,
  now: number,
): { watched: readonly Watched[]; wasFull: boolean } {
  if (watched.some(({ path }) => path === entry.path)) return { watched, wasFull: false };
  if (watched.length >= mostWatched) return { watched, wasFull: true };
  return { watched: [...watched, suspect(entry, kind, now)], wasFull: false };
}

/** Returns the entries whose next look is due, `againMs` after the last. Confirmed ones are due each minute, which shows a repair. */
export function dueForLook(watched: readonly Watched[], againMs: number, now: number): Watched[] {
  return watched.filter(({ lookedAt, isBelieved }) =>
    isOver(lookedAt, isBelieved ? Math.min(againMs, minuteMs) : againMs, now),
  );
}

/** Updates `watched` with another look at the entries in `found`, by path. */
export function lookedAgain(
  watched: readonly Watched[],
  found: ReadonlyMap<string, Found>,
  now: number,
): Watched[] {
  return watched.flatMap((item) => {
    const again = found.get(item.path);
    if (again === undefined) return [item];
    if (again === null) return [];
    const { entry, kind } = again;
    if (!isSame(item, entry, kind)) return [suspect(entry, kind, now)];
    return [{ ...item, lookedAt: now, isBelieved: true }];
  });
}

/** Returns the confirmed signs of tampering for the report. */
export function summarize(watched: readonly Watched[]): BrickWalk['tampered'] {
  return tamperKinds.flatMap((kind) => {
    const files = confirmedFiles(watched, kind);
    return files === null ? [] : [{ kind, ...files }];
  });
}

/** Returns the number and the first paths of the confirmed entries with a sign, or null if there are none. */
export function confirmedFiles(watched: readonly Watched[], kind: Sign): FoundFiles | null {
  return foundFiles(watched.filter((item) => item.isBelieved && item.kind === kind).map(({ path }) => path));
}

/** Returns the confirmed entries for a repair. */
export function listDamaged(watched: readonly Watched[]): DamagedFile[] {
  const confirmed = watched.filter(({ isBelieved }) => isBelieved);
  return firstDamaged(confirmed.map(({ kind, path }) => ({ sign: kind, path: pathText(Buffer.from(path)) })));
}

/** Whether `ms` have passed since `at`; also true if the clock was set back. */
export function isOver(at: number, ms: number, now: number): boolean {
  return now < at || now - at >= ms;
}

function suspect(entry: Entry, kind: Sign, now: number): Watched {
  const { path, inode, modifiedAt } = entry;
  return { path, kind, inode, modifiedAt, lookedAt: now, isBelieved: false };
}

/** A file that is being written gets its time at the end, so the time must match. For other signs the same file is enough. */
function isSame(item: Watched, entry: Entry, kind: Sign): boolean {
  if (item.kind !== kind || item.inode !== entry.inode) return false;
  return kind !== 'changed' || item.modifiedAt === entry.modifiedAt;
}
