// The orders that are sent to the servers. Each is repeated until its outcome is known, because the bus may lose messages. An order that is
// no longer wanted is withdrawn, and the server answers that it never began, or with its outcome.

import { type Order, ticketLifeMs } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { givesWay } from '../../../shared/model/plan/step.ts';
import type { State } from '../cluster/state.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { latestPossibleEnd } from './latest-possible-end.ts';
import { whyPaused } from './pause-plan.ts';

export function ordersToSend(state: State): Order[] {
  const open = runningPlans(state).flatMap((record) =>
    record.steps.flatMap(({ orderId, reminders = 0 }, index) => {
      const order = state.orders.get(orderId ?? '');
      if (order === undefined || state.outcomes.has(order.id)) return [];
      const isWanted =
        order.epoch === state.epoch && isAtStep(record, index) && whyPaused(state, record) === null;
      return { order, isWanted, isChange: isWanted && reminders === 0 && !givesWay(order.step) };
    }),
  );
  // The mounts of a step that gives way would not see the bricks that another plan adds.
  const isChanging = open.some(({ isChange }) => isChange);
  return open.map(({ order, isWanted }) =>
    isWanted && !(isChanging && givesWay(order.step)) ? order : { ...order, isWithdrawn: true },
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
