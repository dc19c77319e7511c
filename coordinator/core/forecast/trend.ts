// How fast a subvolume fills, from the hourly medians of its use.
import { memoize } from '../../../shared/lib/memoize.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { hourlyUse, medianOf, type Sample } from './sample.ts';

const dayHours = 24;
const weekHours = 7 * dayHours;
/** The window for daily growths: a step affects 24 h of it, which must be less than half. */
const fastHours = 3 * dayHours;
/** The window for weekly growths: three weeks. */
const slowHours = 3 * weekHours;
export const usefulHistoryMs = (slowHours + weekHours) * hourMs;
/** The least number of hours with a value one day (or seven) before; fewer are not significant. */
const leastPairs = 12;
/** The least share of positive growths; below it, the use is flat with noise. A coin shows 60% of 72 in one case of 20. */
const leastShareUp = 0.6;

export interface Rate {
  readonly bytesPerDay: number;
  readonly isRising: boolean;
}

export interface Trend {
  /** From the last three days; null with too little history. */
  readonly fast: Rate | null;
  /** From the last weeks; null with too little history. */
  readonly slow: Rate | null;
  /**
   * The highest use in the last day of the history, because a daily peak fills the disk first. The newest hour is left out, as no later
   * hour confirms it.
   */
  readonly highestBytes: number;
  /**
   * The largest rise from the highest use of one day to that of any later day: it may happen again. Steps count in full, daily ups and
   * downs do not.
   */
  readonly greatestRiseBytes: number;
}

/**
 * The trend of a history's `hours` (oldest first). It is cached with the list, because activations run with every beat, but the list
 * changes only once an hour.
 *
 * Method: medians of seasonal differences. The daily growth is use(t) − use(t − 24 h), the weekly growth use(t) − use(t − 7 d). Comparing
 * the same hour cancels nightly clean-ups and quiet weekends, which a fitted slope would take for a trend. The fast rate is the median
 * daily growth over the last three days, the slow rate the median weekly growth over three weeks. A step or a deletion affects only a third
 * of either window, so it does not change the median. Neither does a bad sample or a gap.
 */
export const trendOf = memoize((hours: readonly Sample[]): Trend => {
  const use = hourlyUse(hours, slowHours + weekHours);
  return {
    fast: rateOf(growths(use, dayHours, fastHours), use),
    slow: slowRate(use),
    highestBytes: highestOf(use.subarray(1, dayHours)),
    greatestRiseBytes: greatestRise(use),
  };
});

/** Growths over `lag` hours that ended in the last `window` hours. */
function growths(hours: Float64Array, lag: number, window: number): Float64Array {
  const found = new Float64Array(Math.max(0, Math.min(window, hours.length - lag)));
  let count = 0;
  for (let age = 0; age < found.length; age += 1) {
    const growth = (hours[age] as number) - (hours[age + lag] as number);
    if (Number.isNaN(growth)) continue;
    found[count] = growth;
    count += 1;
  }
  return found.subarray(0, count);
}

function rateOf(daily: Float64Array, hours: Float64Array): Rate | null {
  if (daily.length < leastPairs) return null;
  const byDay = medianOf(daily);
  // In less than two days of growths, one step or one busy night can dominate, so most single hours must show the growth too.
  const isShort = daily.length < 2 * dayHours;
  const byHour = isShort ? dayHours * medianOf(growths(hours, 1, fastHours)) : byDay;
  const bytesPerDay = Math.min(byDay, byHour);
  return { bytesPerDay, isRising: bytesPerDay > 0 && isMostlyUp(daily) };
}

function slowRate(hours: Float64Array): Rate | null {
  const weekly = growths(hours, weekHours, slowHours);
  // Less than a week of growths shows only a part of the weekly rhythm. Up to half of it may be gaps.
  if (weekly.length < weekHours / 2) return null;
  return { bytesPerDay: medianOf(weekly) / 7, isRising: isMostlyUp(weekly) };
}

function isMostlyUp(values: Float64Array): boolean {
  let up = 0;
  for (const value of values) if (value > 0) up += 1;
  return up >= leastShareUp * values.length;
}

/** −∞ if all hours are gaps. */
function highestOf(hours: Float64Array): number {
  let highest = Number.NEGATIVE_INFINITY;
  for (const use of hours) if (use > highest) highest = use;
  return highest;
}

/** The largest rise, found from the newest day back by comparing each day's highest use with that of all later days. */
function greatestRise(hours: Float64Array): number {
  let highest = Number.NEGATIVE_INFINITY;
  let greatest = 0;
  for (let age = 0; age < hours.length; age += dayHours) {
    const ofDay = highestOf(hours.subarray(age, age + dayHours));
    if (ofDay === Number.NEGATIVE_INFINITY) continue;
    highest = Math.max(highest, ofDay);
    greatest = Math.max(greatest, highest - ofDay);
  }
  return greatest;
}
