// A subvolume's history in memory: the single samples of the current hour, and one value for each hour before. It is limited by count, not
// by age, because a clock that jumps ahead would make everything too old at once. The list of hours is replaced only once per hour, so
// results computed from it can be cached.
import { hourMs } from '../../../shared/lib/time.ts';
import { medianOf, type Sample } from './sample.ts';
import { usefulHistoryMs } from './trend.ts';

export interface History {
  /** One for each hour, dated at its middle; `usedBytes` is the median of the hour. Oldest first. */
  readonly hours: readonly Sample[];
  /** The samples of the current hour, oldest first. */
  readonly recent: readonly Sample[];
}

/** The use during the hour that begins at `at` (ms since 1970). */
export interface HourOfUse extends Sample {
  readonly mostUsedBytes: number;
}

export const mostHours = usefulHistoryMs / hourMs;
/** With this many samples in an hour, an earlier clock is taken to have been ahead, rather than the current one to be wrong. */
const leastAgreeing = 3;

export const noHistory: History = { hours: [], recent: [] };

/**
 * Adds `sample` to `history`; `folded` are the hours that it completes. Hours dated after the sample come from a clock that was ahead. They
 * are removed with the first hour that has enough samples; until then the current clock may be the wrong one.
 */
export function addSample(history: History, sample: Sample): { history: History; folded: HourOfUse[] } {
  const before = history.recent.filter(({ at }) => at < sample.at);
  const hourFrom = Math.floor(sample.at / hourMs) * hourMs;
  const folded = foldHours(before.filter(({ at }) => at < hourFrom));
  return {
    history: {
      hours: withHours(history.hours, folded, before.length >= leastAgreeing ? sample.at : null),
      recent: [...before.filter(({ at }) => at >= hourFrom), sample],
    },
    folded,
  };
}

/** The history from stored hours and single samples; samples of stored hours are ignored. */
export function historyFrom(hours: readonly HourOfUse[], samples: readonly Sample[]): History {
  const end = (hours.at(-1)?.at ?? Number.NEGATIVE_INFINITY) + hourMs;
  return { hours: hours.map(middleOf), recent: samples.filter(({ at }) => at >= end) };
}

function foldHours(samples: readonly Sample[]): HourOfUse[] {
  const groups = Map.groupBy(samples, ({ at }) => Math.floor(at / hourMs) * hourMs);
  return [...groups].map(([at, group]) => {
    const used = Float64Array.from(group, ({ usedBytes }) => usedBytes);
    return {
      at,
      usedBytes: Math.round(medianOf(used)),
      mostUsedBytes: Math.max(...used),
      sizeBytes: group.at(-1)?.sizeBytes ?? 0,
    };
  });
}

/** The newest of both lists, oldest first; the later value wins for the same hour. Hours from `upTo` on are dropped; null keeps them. */
function withHours(
  hours: readonly Sample[],
  folded: readonly HourOfUse[],
  upTo: number | null,
): readonly Sample[] {
  if (folded.length === 0) return hours;
  const added = folded.map(middleOf);
  const replaced = new Set(added.map(({ at }) => at));
  return [...hours.filter(({ at }) => !replaced.has(at) && (upTo === null || at < upTo)), ...added]
    .sort((a, b) => a.at - b.at)
    .slice(-mostHours);
}

function middleOf({ at, usedBytes, sizeBytes }: HourOfUse): Sample {
  return { at: at + hourMs / 2, usedBytes, sizeBytes };
}
