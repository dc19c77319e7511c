// Delays that can be aborted. A delay keeps the process alive, and an abort resolves it instead of rejecting.

/** Resolves after `delayMs`, or as soon as `signal` aborts. */
export function delay(delayMs: number, signal?: AbortSignal): Promise<void> {
  const never = new Promise<never>(() => {});
  return settlesWithin(never, delayMs, signal);
}

/**
 * Returns the value of `promise`, or undefined if it fails, exceeds `limitMs`, or `signal` aborts first. The work behind `promise`
 * continues.
 */
export function settlesWithin<T>(
  promise: Promise<T>,
  limitMs: number,
  signal?: AbortSignal,
): Promise<T | undefined> {
  return new Promise((resolve) => {
    const finish = (value: T | undefined) => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      resolve(value);
    };
    const giveUp = () => finish(undefined);
    const timer = setTimeout(giveUp, limitMs);
    signal?.addEventListener('abort', giveUp);
    promise.then(finish, giveUp);
    if (signal?.aborted) giveUp();
  });
}
