// The orders that are sent to the servers. Each is repeated until its outcome is known, because the bus may lose messages. An order that is
// no longer wanted is withdrawn, and the server answers that it never began, or with its outcome.

import { type Order, ticketLifeMs } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { latestPossibleEnd } from './latest-possible-end.ts';
import { whyPaused } from './pause-plan.ts';

export function ordersToSend(state: State): Order[] {
  return runningPlans(state).flatMap((record) =>
    record.steps.flatMap((progress, index) => {
      const order = state.orders.get(progress.orderId ?? '');
      if (order === undefined || state.outcomes.has(order.id)) return [];
      const isWanted =
        order.epoch === state.epoch && isAtStep(record, index) && whyPaused(state, record) === null;
      return isWanted ? order : { ...order, isWithdrawn: true as const };
    }),
  );
}

function isAtStep({ plan, status, steps }: PlanRecord, index: number): boolean {
  const isOfPlan = index < plan.steps.length;
  return steps[index]?.status === 'ordered' && isOfPlan === (status !== 'stopping');
}

/**
 * Until when an order of a plan that this version of Mortar cannot read may be running, ms since 1970; null if none can be. Only the
 * previous coordinator has sent such orders, for example before a downgrade.
 */
export function unreadOutUntil({ own, steadySince }: State, now: number): number | null {
  if (!own.leftOut.some(({ kind }) => kind === 'plan')) return null;
  const endsAt = latestPossibleEnd(steadySince + ticketLifeMs);
  return now < endsAt ? endsAt : null;
}
