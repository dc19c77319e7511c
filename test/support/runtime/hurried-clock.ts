// A clock on which nothing has to be waited for: each timer fires at once, and the time is then what it would have been.
import type { Clock } from '../../../shared/runtime/clock.ts';

export function createHurriedClock(startMs = 1_700_000_000_000): Clock {
  let elapsedMs = 0;
  return {
    now: () => startMs + elapsedMs,
    elapsed: () => elapsedMs,
    after(delayMs, callback) {
      const immediate = setImmediate(() => {
        elapsedMs += delayMs;
        callback();
      });
      return { cancel: () => clearImmediate(immediate) };
    },
  };
}
