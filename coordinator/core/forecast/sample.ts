// A sample of a subvolume's use, and the hourly values for the forecast. Each hour is the median of its samples, so one wrong sample does
// not count (zero bytes free, or a size that is older than the use).
import { hourMs } from '../../../shared/lib/time.ts';

export interface Sample {
  /** ms since 1970 on the coordinator's clock. */
  readonly at: number;
  readonly usedBytes: number;
  readonly sizeBytes: number;
}

/**
 * The use in the last `count` hours of `samples` (oldest first), newest hour first, as far as they go back. Each value is the median in
 * bytes; NaN is a gap.
 */
export function hourlyUse(samples: readonly Sample[], count: number): Float64Array {
  const newest = samples.at(-1);
  const first = samples[0];
  if (newest === undefined || first === undefined) return new Float64Array();
  const lastHour = Math.floor(newest.at / hourMs);
  const length = Math.min(count, Math.max(1, lastHour - Math.floor(first.at / hourMs) + 1));
  const hours = new Float64Array(length).fill(Number.NaN);
  for (let end = samples.length; end > 0;) {
    const hour = Math.floor((samples[end - 1] as Sample).at / hourMs);
    if (lastHour - hour >= length) break;
    let start = end - 1;
    while (start > 0 && (samples[start - 1] as Sample).at >= hour * hourMs) start -= 1;
    hours[lastHour - hour] = medianUse(samples, start, end);
    end = start;
  }
  return withoutSpikes(hours);
}

/** The median of `values`, which are sorted in place; NaN if empty. */
export function medianOf(values: Float64Array): number {
  const sorted = values.sort();
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}

/** Most hours already consist of one sample, and there are hundreds of them: these need no array. */
function medianUse(samples: readonly Sample[], start: number, end: number): number {
  if (end - start === 1) return (samples[start] as Sample).usedBytes;
  const used = new Float64Array(end - start);
  for (let index = start; index < end; index += 1) used[index - start] = (samples[index] as Sample).usedBytes;
  return medianOf(used);
}

/**
 * Replaces each hour by the median of itself and its nearest known neighbours, across gaps. This removes single outliers and keeps steps.
 * The newest and the oldest hour have only one neighbour and stay unchanged.
 */
function withoutSpikes(hours: Float64Array): Float64Array {
  const smooth = hours.slice();
  let newer = Number.NaN;
  let age = nextKnown(hours, 0);
  while (age < hours.length) {
    const own = hours[age] as number;
    const olderAge = nextKnown(hours, age + 1);
    const older = hours[olderAge] ?? Number.NaN;
    const middle = Math.max(Math.min(own, newer), Math.min(Math.max(own, newer), older));
    if (!Number.isNaN(middle)) smooth[age] = middle;
    newer = own;
    age = olderAge;
  }
  return smooth;
}

/** The age of the first known hour from `age` on; the length if there is none. */
function nextKnown(hours: Float64Array, age: number): number {
  let next = age;
  while (next < hours.length && Number.isNaN(hours[next])) next += 1;
  return next;
}
