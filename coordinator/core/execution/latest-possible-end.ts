// The latest time at which an order has ended, whatever its outcome. The deadline limits when an order begins, not when it ends: a server
// that receives it late may run it long afterwards, and no other change may begin meanwhile. A time from before the clock was set, or from an
// earlier coordinator, is an unknown time ago, so it counts from when the clock became steady. This way no plan waits for a time that lies a
// month ahead, and none times out because the clock has jumped.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Outcome } from '../../../shared/model/plan/order.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';

/** The longest run of any step on its server, with all its commands: at most four gluster commands of 150 s each. */
export const longestRunMs = 12 * minuteMs;

/** The time for the outcome to return; the bus repeats every message within seconds. */
export const outcomeWayMs = 10_000;

/**
 * The latest end of an order with that deadline (both ms since 1970). A server that receives the order again answers with its outcome.
 * Without an outcome, the order may have begun right at its deadline.
 */
export function latestPossibleEnd(deadline: number, outcome?: Outcome): number {
  const latest = deadline + longestRunMs;
  const endedAt = Math.min(latest, Math.max(deadline, outcome?.endedAt ?? latest));
  return endedAt + outcomeWayMs;
}

/** Until when an order of one of these steps may begin or run, ms since 1970; null if all have ended. */
export function mayRunUntil(state: State, steps: readonly StepProgress[], now: number): number | null {
  const ends = steps
    .filter(({ status, orderId }) => status !== 'done' && orderId !== null && !state.outcomes.has(orderId))
    .map((progress) => latestPossibleEnd(progressNow(progress, state, now).deadline ?? 0));
  const endsAt = Math.max(0, ...ends);
  return now < endsAt ? endsAt : null;
}

/** Times that lie at most this far ahead are waited for. */
const mostAheadMs = minuteMs;

/** `at` (ms since 1970), or the time since when the clock is steady if `at` is from before. */
export function onThisClock(at: number, { steadySince }: Pick<State, 'steadySince'>, now: number): number {
  return at < steadySince || at > now + mostAheadMs ? steadySince : at;
}

/** `progress` with the times of its order converted. */
export function progressNow(progress: StepProgress, state: State, now: number): StepProgress {
  const { orderedAt, firstOrderedAt = orderedAt, restartedAt, deadline, orderId } = progress;
  if (orderedAt === null || firstOrderedAt === null) return progress;
  const since = onThisClock(orderedAt, state, now);
  const converted = {
    ...progress,
    firstOrderedAt: onThisClock(firstOrderedAt, state, now),
    ...(restartedAt !== undefined && { restartedAt: onThisClock(restartedAt, state, now) }),
  };
  if (since === orderedAt) return converted;
  // An order with a known outcome does not begin again.
  const isOut = orderId !== null && !state.outcomes.has(orderId);
  const leftMs = isOut ? (deadline ?? orderedAt) - orderedAt : 0;
  return { ...converted, orderedAt: since, deadline: since + leftMs };
}
