// Counts events per caller and minute. PURE except for its memory: the time is an argument.
import { minuteMs } from './time.ts';

/** The maximum number of callers. A further one replaces the caller with the oldest minute, which limits the memory during a flood. */
export const mostCounted = 10_000;

export interface MinuteCount {
  times: number;
  /** The start of the minute, in ms. */
  readonly since: number;
}

export interface MinuteCounts {
  /** Returns the number of events of `who` in the current minute. */
  timesOf(who: string, now: number): number;
  /** Counts one event. Starts a new minute if the last one is over. */
  add(who: string, now: number): MinuteCount;
}

export function createMinuteCounts(): MinuteCounts {
  const counts = new Map<string, MinuteCount>();

  function running(who: string, now: number): MinuteCount | null {
    const count = counts.get(who);
    // The absolute difference also covers a clock that was set back.
    return count !== undefined && Math.abs(now - count.since) < minuteMs ? count : null;
  }

  function begin(who: string, now: number): MinuteCount {
    // Maps keep the insertion order, so the caller has to move to the end.
    counts.delete(who);
    const [oldest] = counts.keys();
    if (oldest !== undefined && counts.size >= mostCounted) counts.delete(oldest);
    const count = { times: 0, since: now };
    counts.set(who, count);
    return count;
  }

  return {
    timesOf: (who, now) => running(who, now)?.times ?? 0,
    add(who, now) {
      const count = running(who, now) ?? begin(who, now);
      count.times += 1;
      return count;
    },
  };
}
