// Repairs a side effect of a step whose own effect was seen. From then on the step cannot fail, whatever the orders and reports say.
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { serverNamed } from '../cluster/cluster.ts';
import { mayRunUntil, onThisClock } from './latest-possible-end.ts';
import type { ObservedStep } from './observed-step.ts';
import { ticketOf } from './step-progress.ts';
import type { Transition } from './step-rule.ts';

/** A side effect that remains after this many orders needs an operator. */
const mostFollowUps = 2;
/** Time for a lock of glusterd to end, and for the reports to show the repair. */
const pauseMs = 10_000;

/** The next order, or the wait for it; null if the step is done. */
export function nextFollowUp<K extends StepKind>(seen: ObservedStep<K>): Transition | null {
  const { state, cluster, rule, step, progress, now } = seen;
  const isOnline =
    serverNamed(cluster, step.server)?.isFresh === true && ticketOf(cluster, step.server) !== undefined;
  const followUp = rule.followUp?.(step);
  const order: Transition | null = followUp && isOnline ? { kind: 'order', followUp } : null;
  if (progress.followUps === undefined) return order;

  const openUntil = mayRunUntil(state, [progress], now);
  if (openUntil !== null) return { kind: 'wait', message: null, until: openUntil };
  if (order === null || progress.followUps >= mostFollowUps) return null;
  const outcome = state.outcomes.get(progress.orderId ?? '');
  if (outcome === undefined) return order;
  const until = onThisClock(outcome.endedAt, state, now) + pauseMs;
  return now < until ? { kind: 'wait', message: outcome.message, until } : order;
}
