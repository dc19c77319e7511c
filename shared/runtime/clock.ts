// The interface for time. All code that waits or uses the time takes a Clock, so a simulation can replace it.

export interface Timer {
  cancel(): void;
}

export interface Clock {
  /** ms since 1970 by the host's clock. */
  now(): number;
  /** ms since an unspecified time, for differences only. Unlike `now`, it is unaffected by changes of the clock. */
  elapsed(): number;
  /** Calls `callback` once after `delayMs`. The returned timer can be cancelled, even after it has fired. */
  after(delayMs: number, callback: () => void): Timer;
}

/** Resolves after `delayMs` of `clock`. */
export function wait(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => void clock.after(delayMs, resolve));
}

/** Resolves with `event`, or after `limitMs`. */
export function waitAtMost(clock: Clock, limitMs: number, event: Promise<void>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(limitMs, resolve);
    event.finally(() => timer.cancel()).then(resolve, reject);
  });
}

/** Returns the result of `work`, or throws the error of `tooLate` after `limitMs`. The work continues then. */
export function withinLimit<T>(
  clock: Clock,
  limitMs: number,
  work: () => T | Promise<T>,
  tooLate: () => Error,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = clock.after(limitMs, () => reject(tooLate()));
    Promise.try(work)
      .finally(() => timer.cancel())
      .then(resolve, reject);
  });
}

export const systemClock: Clock = {
  now: () => Date.now(),
  elapsed: () => performance.now(),
  after(delayMs, callback) {
    const timeout = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timeout) };
  },
};
