// Decides whether to remount one of Mortar's mounts. PURE. A running client process reconnects automatically when its bricks return, and an
// unmounted mount point would look like an empty volume. A mount is therefore only replaced if its process has ended, or has hung for
// longer than Gluster itself waits for an offline server.
import { backoffMs } from '../../../shared/lib/backoff.ts';

/** network.ping-timeout is 42 s, and another server may fail during that wait. */
const hangingMs = 150_000;
/** If a client hangs repeatedly, an operator must find the cause. */
const mostForHanging = 3;
const hourMs = 3_600_000;
const firstDelayMs = 5_000;
/** Maximum delay between attempts, which never stop, so no manual action is needed when the servers return. */
const longestDelayMs = 300_000;
/** After this time without problems, the next delay is the shortest again. */
export const calmMs = 600_000;

export interface Attempts {
  /** Number of attempts without a stable period in between. */
  readonly count: number;
  readonly lastAt: number | null;
  /** Times of the remounts within the last hour that were caused by a hanging client. */
  readonly forHanging: readonly number[];
}

export const noAttempts: Attempts = { count: 0, lastAt: null, forHanging: [] };

export type Trouble =
  | { readonly kind: 'none'; readonly since: number }
  /** Nothing is mounted because the last attempt failed. */
  | { readonly kind: 'failed' }
  | { readonly kind: 'disconnected'; readonly hasClient: boolean }
  /** Since then it has neither answered nor moved data. */
  | { readonly kind: 'silent'; readonly since: number };

/** Returns whether to remount at `now`, and the updated history. Times are in ms. */
export function decideMending(
  trouble: Trouble,
  attempts: Attempts,
  now: number,
): { readonly mend: boolean; readonly attempts: Attempts } {
  const { count, lastAt } = attempts;
  const forHanging = attempts.forHanging.filter((at) => at <= now && now - at < hourMs);
  const no = { mend: false, attempts: { ...attempts, forHanging } };
  if (trouble.kind === 'none') {
    return now - trouble.since >= calmMs ? { mend: false, attempts: { ...noAttempts, forHanging } } : no;
  }
  if (trouble.kind === 'disconnected' && trouble.hasClient) return no;
  const isHanging = trouble.kind === 'silent';
  if (isHanging && (now - trouble.since < hangingMs || forHanging.length >= mostForHanging)) return no;
  if (lastAt !== null && lastAt <= now && now - lastAt < delayBefore(count)) return no;
  return {
    mend: true,
    attempts: { count: count + 1, lastAt: now, forHanging: isHanging ? [...forHanging, now] : forHanging },
  };
}

/** Returns the delay after `count` attempts, in ms. */
export function delayBefore(count: number): number {
  return backoffMs(count - 1, firstDelayMs, longestDelayMs);
}
