// The orders that are sent to the servers. Each is repeated until its outcome is known, because the bus may lose messages. An order that is
// no longer wanted is withdrawn, and the server answers that it never began, or with its outcome.

import type { Order } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { latestPossibleEnd, mayRunUntil } from './latest-possible-end.ts';
import { whyPaused } from './pause-plan.ts';
import { stepRules } from './step-rules.ts';

/** The orders of `state` to send at `now` (ms since 1970). */
export function ordersToSend(state: State, now: number): Order[] {
  return runningPlans(state).flatMap((record) =>
    record.steps.flatMap((progress, index) => {
      const order = state.orders.get(progress.orderId ?? '');
      if (order === undefined || state.outcomes.has(order.id)) return [];
      const isWanted =
        order.epoch === state.epoch && isAtStep(record, index) && whyPaused(state, record) === null;
      if (order.ticket !== undefined) return isWanted ? order : { ...order, isWithdrawn: true as const };
      // An older agent runs any order it receives before the deadline on its own clock, so an expired one is not sent.
      return isWanted && mayRunUntil(state, [progress], now) !== null ? order : [];
    }),
  );
}

function isAtStep({ plan, status, steps }: PlanRecord, index: number): boolean {
  const isOfPlan = index < plan.steps.length;
  return steps[index]?.status === 'ordered' && isOfPlan === (status !== 'stopping');
}

/** The latest begin of any order after it was given. */
const longestLimitMs = Math.max(...Object.values(stepRules).map(({ limitMs }) => limitMs));

/**
 * Until when an order of a plan that this version of Mortar cannot read may be running, ms since 1970; null if none can be. Only the
 * previous coordinator has sent such orders, for example before a downgrade.
 */
export function unreadOutUntil({ own, steadySince }: State, now: number): number | null {
  if (!own.leftOut.some(({ kind }) => kind === 'plan')) return null;
  const endsAt = latestPossibleEnd(steadySince + longestLimitMs);
  return now < endsAt ? endsAt : null;
}
