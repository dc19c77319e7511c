// Chooses the copies of a dispersed directory that get other times. PURE.
import { compareText } from '../../../../shared/lib/compare-text.ts';

/** Its values are hexadecimal digits. */
export interface TimedCopy {
  readonly path: string;
  /** trusted.glusterfs.mdata: a version and flags, then ctime, mtime and atime. */
  readonly times: string | null;
  /** Of its metadata. */
  readonly version: string;
}

const fields = [
  [0, 18],
  [18, 50],
  [50, 82],
  [82, 114],
] as const;

/**
 * Only the `needed` newest copies are made equal, because outdated ones with equal times could outvote their owner and mode. They get the
 * latest of each time, because a brick accepts no earlier one.
 */
export function chooseTimes(copies: readonly TimedCopy[], needed: number): { path: string; times: string }[] {
  const newest = copies.toSorted((a, b) => compareText(b.version, a.version)).slice(0, needed);
  const equal = copies.filter(({ times }) => times === newest[0]?.times);
  if (newest.length < needed || equal.length >= needed) return [];
  const times = fields
    .map(([from, to]) =>
      newest
        .map((copy) => copy.times?.slice(from, to) ?? '')
        .sort()
        .at(-1),
    )
    .join('');
  return newest.flatMap((copy) => (copy.times === times ? [] : { path: copy.path, times }));
}
