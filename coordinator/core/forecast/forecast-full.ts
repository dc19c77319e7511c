// Forecasts when a subvolume will be full, from the history of its use.
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { History } from './fold-history.ts';
import { medianOf } from './sample.ts';
import { type Rate, type Trend, trendOf, usefulHistoryMs } from './trend.ts';

/** Later times are not forecast: in two years the use will be different. */
export const horizonMs = 730 * dayMs;
/** After a longer gap the trend is outdated until the current hour is part of the history. */
const longestGapMs = 3 * hourMs;
/** The number of samples in the current hour that tolerates a wrong one among them. */
const leastRecent = 3;

export interface Forecast {
  /** ms since 1970. `early` uses the faster rate, `late` the slower; null is beyond two years. */
  readonly fullAt: { readonly early: number; readonly likely: number; readonly late: number | null };
  readonly bytesPerDay: number;
  /** The newest sample that it uses, ms since 1970. */
  readonly asOf: number;
  readonly historyMs: number;
}

export interface ForecastOptions {
  /** The subvolume's size now; the newest sample's if not given. */
  readonly sizeBytes?: number;
  /** The least history for a forecast; a day and a half is always required. */
  readonly minimumHistoryMs?: number;
}

/**
 * When the subvolume with this history will be full; null if its use is flat or shrinks, would not fill it within two years, or has too
 * little history.
 *
 * The faster of the two rates in trend.ts gives the early bound, the slower the late one, and their mean the likely time (between two
 * weekly jobs, the slow rate alone). The free space is counted from the highest hour of the last day, because a daily peak fills the disk
 * first. Prophet, Holt-Winters and least squares need a fitted model or data without outliers; this method needs neither and is easy to
 * explain.
 */
export function forecastFull(history: History, options: ForecastOptions = {}): Forecast | null {
  const sizeBytes = options.sizeBytes ?? (history.recent.at(-1) ?? history.hours.at(-1))?.sizeBytes ?? 0;
  const pace = paceOf(history, options.minimumHistoryMs ?? 0);
  return pace && forecastAt(pace, sizeBytes - highestUse(history, trendOf(history.hours)));
}

/** How fast a use grows, in bytes per day. */
export interface Pace extends Omit<Forecast, 'fullAt'> {
  readonly fastest: number;
  readonly slowest: number;
}

/** Null if the use is flat or shrinks, or has too little history. */
export function paceOf(history: History, minimumHistoryMs: number): Pace | null {
  const newest = history.recent.at(-1) ?? history.hours.at(-1);
  const historyMs = historyMsOf(history);
  if (newest === undefined || historyMs < minimumHistoryMs) return null;
  const { fast, slow } = trendOf(history.hours);
  if (fast === null || newest.at - (history.hours.at(-1)?.at ?? 0) > longestGapMs) return null;
  const rates = slow === null ? [fast.bytesPerDay] : [fast.bytesPerDay, slow.bytesPerDay];
  const bytesPerDay = likelyRate(fast, slow);
  if (bytesPerDay <= 0 || !(fast.isRising || slow?.isRising)) return null;
  return {
    bytesPerDay,
    fastest: Math.max(...rates),
    slowest: Math.min(...rates),
    asOf: newest.at,
    historyMs,
  };
}

/** When `roomBytes` are used up; null if that is beyond the horizon. */
export function forecastAt({ fastest, slowest, ...pace }: Pace, roomBytes: number): Forecast | null {
  const fullAt = (rate: number): number | null => {
    const inMs = rate <= 0 ? Number.POSITIVE_INFINITY : (Math.max(0, roomBytes) / rate) * dayMs;
    return inMs > horizonMs ? null : Math.round(pace.asOf + inMs);
  };
  const likely = fullAt(pace.bytesPerDay);
  if (likely === null) return null;
  return { fullAt: { early: fullAt(fastest) ?? likely, likely, late: fullAt(slowest) }, ...pace };
}

/** The time from the first useful sample to the newest, ms; 0 without samples. Samples with dates from a wrong clock are ignored. */
export function historyMsOf({ hours, recent }: History): number {
  const newest = recent.at(-1) ?? hours.at(-1);
  if (newest === undefined) return 0;
  const first = hours.find(({ at }) => at >= newest.at - usefulHistoryMs) ?? recent[0] ?? newest;
  return Math.max(0, newest.at - first.at);
}

/** The highest use within the last day, in bytes, including the current hour. */
export function highestUse({ hours, recent }: History, { highestBytes }: Trend): number {
  const newestHour = hours.at(-1)?.usedBytes ?? Number.NEGATIVE_INFINITY;
  if (recent.length === 0) return Number.isFinite(highestBytes) ? highestBytes : newestHour;
  const now = medianOf(Float64Array.from(recent, ({ usedBytes }) => usedBytes));
  // Both the newest hour and the samples since may be one wrong sample between two gaps, so the lower of the two counts.
  return Math.max(highestBytes, recent.length < leastRecent ? Math.min(newestHour, now) : now);
}

/** The mean of both rates. Between two weekly jobs the slow rate alone counts: three quiet days do not halve the growth. */
function likelyRate(fast: Rate, slow: Rate | null): number {
  if (slow === null) return fast.bytesPerDay;
  if (slow.isRising && !fast.isRising && fast.bytesPerDay >= 0) return slow.bytesPerDay;
  return (fast.bytesPerDay + slow.bytesPerDay) / 2;
}
