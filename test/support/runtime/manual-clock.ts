// A clock that only advances when a test moves it. Timers fire in order of their times, and pending promises run between two timers.
import type { Clock } from '../../../shared/runtime/clock.ts';

export interface ManualClock extends Clock {
  /** Advances the time by `ms` and fires the timers that become due. */
  advance(ms: number): Promise<void>;
  /** Sets the time as an operator or NTP would: timers keep their remaining delay. */
  set(now: number): void;
  /** Number of waiting timers. */
  pending(): number;
}

/** Creates a clock at `startMs` (ms since 1970). */
export function createManualClock(startMs = 1_700_000_000_000): ManualClock {
  let now = startMs;
  /** Grows with `now` but is never set back, like the kernel's monotonic clock. */
  let elapsedMs = 0;
  const timers = new Set<{ at: number; callback: () => void }>();
  const settle = () => new Promise<void>((resolve) => setImmediate(resolve));
  const nextUntil = (limit: number) =>
    [...timers].filter((timer) => timer.at <= limit).sort((one, other) => one.at - other.at)[0];
  const moveTo = (target: number) => {
    now += target - elapsedMs;
    elapsedMs = target;
  };
  return {
    now: () => now,
    elapsed: () => elapsedMs,
    after(delayMs, callback) {
      const timer = { at: elapsedMs + Math.max(0, delayMs), callback };
      timers.add(timer);
      return { cancel: () => timers.delete(timer) };
    },
    async advance(ms) {
      const limit = elapsedMs + ms;
      await settle();
      for (let timer = nextUntil(limit); timer; timer = nextUntil(limit)) {
        timers.delete(timer);
        moveTo(timer.at);
        timer.callback();
        await settle();
      }
      moveTo(limit);
    },
    set(time) {
      now = time;
    },
    pending: () => timers.size,
  };
}
