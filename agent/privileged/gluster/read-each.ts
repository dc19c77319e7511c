// Parses the entries of Gluster's output one by one. An invalid entry is listed by name and does not affect the others.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { Unread } from '../../../shared/model/report/gluster.ts';
import { badOutput, isUuid, unreadable } from './strict-text.ts';

export interface Entries<T> {
  readonly read: T[];
  readonly unread: Unread[];
}

/** The name and ID that Gluster gives an entry; undefined if unknown. */
export interface EntryNames {
  readonly name: string | undefined;
  readonly id: string | undefined;
}

/** Parses each of `entries` with `read`, which throws MortarError for an invalid one. */
export function readEach<E, T>(
  kind: Unread['kind'],
  entries: readonly E[],
  namesOf: (entry: E) => EntryNames,
  read: (entry: E) => T,
): Entries<T> {
  const found: Entries<T> = { read: [], unread: [] };
  for (const entry of entries) {
    try {
      found.read.push(read(entry));
    } catch (error) {
      found.unread.push(unreadEntry(kind, namesOf(entry), error));
    }
  }
  return found;
}

/** Keeps at most `most` of `entries`, the same ones on all servers; the others are listed in `unread`. */
export function keepAtMost<T extends object>(
  most: number,
  kind: Unread['kind'],
  { read, unread }: Entries<T>,
  namesOf: (entry: T) => EntryNames,
): Entries<T> {
  if (read.length <= most) return { read, unread };
  const sorted = sortedByText(read, (entry) => namesOf(entry).id ?? '');
  const error = new MortarError('unsupported', `there are ${read.length}, and a report holds ${most}`);
  const others = sorted.slice(most).map((entry) => unreadEntry(kind, namesOf(entry), error));
  return { read: sorted.slice(0, most), unread: [...unread, ...others] };
}

/**
 * Throws `bad-output` if the entry with this `id` may be among the unread ones, because its existence is then unknown. A null `id` means
 * any entry.
 */
export function requireRead(unread: readonly Unread[], kind: Unread['kind'], id: string | null): void {
  const found = unread.find((each) => each.kind === kind && (id === null || (each.id ?? id) === id));
  if (found !== undefined) throw badOutput(found.problem);
}

/** Describes the entry that could not be parsed because of `error`. Rethrows errors that are not a MortarError. */
function unreadEntry(kind: Unread['kind'], { name, id }: EntryNames, error: unknown): Unread {
  if (!(error instanceof MortarError)) throw error;
  return {
    kind,
    name: name === undefined || name === '' ? null : name.slice(0, 255),
    id: id !== undefined && isUuid(id) ? id : null,
    problem: error.message.replace(unreadable, '').slice(0, 512),
  };
}
