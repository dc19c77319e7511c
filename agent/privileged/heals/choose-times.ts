// Chooses the copies of a dispersed directory that get the times of another. PURE.
import { compareText } from '../../../shared/lib/compare-text.ts';

/** A version and flags, then seconds and nanoseconds of ctime, mtime and atime. */
export const timesAttribute = 'trusted.glusterfs.mdata';

/** Its values are hexadecimal digits. */
export interface TimedCopy {
  readonly path: string;
  readonly times: string | null;
  /** Of its metadata. */
  readonly version: string;
}

/** Only the `needed` newest copies are made equal. Outdated ones with equal times could outvote the owner and mode of the newest. */
export function chooseTimes(copies: readonly TimedCopy[], needed: number): { path: string; times: string }[] {
  const [newest, ...others] = copies.toSorted(
    (a, b) => compareText(b.version, a.version) || compareText(b.times ?? '', a.times ?? ''),
  );
  const times = newest?.times;
  if (times == null || copies.filter((copy) => copy.times === times).length >= needed) return [];
  return others
    .slice(0, needed - 1)
    .flatMap(({ path, times: own }) => (own === times ? [] : { path, times }));
}

/** In seconds since 1970, with nine decimals. */
export function accessTimeIn(times: string): string {
  const [seconds, nanoseconds] = [times.slice(-32, -16), times.slice(-16)];
  return `${BigInt.asIntN(64, BigInt(`0x${seconds}`))}.${`${BigInt(`0x${nanoseconds}`)}`.padStart(9, '0')}`;
}
