// Turns failures that a daemon survives into values or warnings.
import { AssertionError } from '../lib/assert.ts';
import { describeError } from '../lib/errors.ts';
import type { Log } from './log.ts';

/** Returns the reason of `error` on one line. A failed assertion is thrown again, because it must end the process. */
export function describeFailure(error: unknown): string {
  if (error instanceof AssertionError) throw error;
  return describeError(error);
}

/** Returns an error handler that logs `message` with the reason. */
export function warnOfFailure(log: Log, message: string): (error: unknown) => void {
  return (error) => log.warn({ error: describeFailure(error) }, message);
}

/** Returns the result of `read`, or null if it throws. For callers that have no use for the reason. */
export function tryOrNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
