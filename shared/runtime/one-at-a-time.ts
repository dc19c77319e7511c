// Prevents a pile-up of calls that may hang for ever, such as a statfs on a failed disk, which cannot be cancelled. Each call has a time
// limit for its caller, and a key. No second call with the same key starts until the first has really ended.
import { MortarError } from '../lib/errors.ts';
import { type Clock, withinLimit } from './clock.ts';

export interface OneAtATime {
  /**
   * Returns the result of `call`. Throws MortarError('command-timed-out') after `limitMs`, or at once if an earlier call with the same key
   * still hangs. `key` is used in the sentence "KEY has not answered".
   */
  run<T>(key: string, limitMs: number, call: () => Promise<T>): Promise<T>;
  /** Whether a call with `key` has not ended yet. */
  isOutstanding(key: string): boolean;
}

/**
 * Keys are paths and names from the configuration and Gluster, which limits their number. `maxOutstanding` limits the number of unfinished
 * calls, for callers that share the small thread pool with more important work.
 */
export function createOneAtATime(clock: Clock, maxOutstanding = Number.POSITIVE_INFINITY): OneAtATime {
  const beganAt = new Map<string, number>();
  return {
    isOutstanding: (key) => beganAt.has(key),
    run(key, limitMs, call) {
      const earlier = beganAt.get(key);
      if (earlier !== undefined) return Promise.reject(notAnswered(key, clock.now() - earlier));
      if (beganAt.size >= maxOutstanding) return Promise.reject(notAsked(key, beganAt.size));
      beganAt.set(key, clock.now());
      const work = () => Promise.try(call).finally(() => beganAt.delete(key));
      return withinLimit(clock, limitMs, work, () => notAnswered(key, limitMs));
    },
  };
}

function notAnswered(key: string, forMs: number): MortarError {
  return new MortarError('command-timed-out', `${key} has not answered for ${Math.round(forMs / 1000)}s`);
}

function notAsked(key: string, outstanding: number): MortarError {
  return new MortarError(
    'command-timed-out',
    `${key} was not asked, because ${outstanding} others do not answer`,
  );
}
