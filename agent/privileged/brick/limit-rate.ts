// Slows the reader down. It is a process of its own with one job, so it simply sleeps.

/** Shorter pauses would wake the process too often. */
const shortestPauseMs = 20;
/** Time that was lost to a slow disk is not made up in a burst. */
const mostCreditMs = 200;
const neverSet = new Int32Array(new SharedArrayBuffer(4));

export function sleep(durationMs: number): void {
  Atomics.wait(neverSet, 0, 0, durationMs);
}

/** Returns a function that is told each amount, and sleeps so that their sum stays within `perSecond`. */
export function limitRate(perSecond: number): (amount: number) => void {
  let dueMs = performance.now();
  return (amount) => {
    const nowMs = performance.now();
    dueMs = Math.max(dueMs, nowMs - mostCreditMs) + (amount * 1000) / perSecond;
    if (dueMs - nowMs >= shortestPauseMs) sleep(dueMs - nowMs);
  };
}
