// Creates the directories of new bricks on all servers at the same time. They change nothing in the pool and do not depend on each other.
// Only the first order of a directory and its success are handled here. Retries, timeouts and failures wait until it is the current step.
import type { Order } from '../../../shared/model/order.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan.ts';
import type { Step } from '../../../shared/model/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { nextTransition } from './advance-step.ts';
import { giveOrder, withStep } from './step-progress.ts';

/** Limits the orders in flight, and the work of an activation. */
const mostAtOnce = 32;

interface Directory {
  readonly stepIndex: number;
  readonly step: Step;
  readonly progress: StepProgress;
}

/** The unfinished directories from the current step up to the next step of another kind. */
function pendingDirectories({ plan, steps }: PlanRecord): Directory[] {
  const pending: Directory[] = [];
  for (const [stepIndex, step] of plan.steps.entries()) {
    const progress = steps[stepIndex];
    if (progress === undefined || progress.status === 'done') continue;
    if (step.kind !== 'make-brick-directory' || pending.length === mostAtOnce) break;
    pending.push({ stepIndex, step, progress });
  }
  return pending;
}

/** Marks each directory as done that its server has created, so that the plan shows which server it is waiting for. */
export function withCreatedDirectories({ outcomes }: State, record: PlanRecord, now: number): PlanRecord {
  const done = { status: 'done', endedAt: now, retryAt: null, message: null } as const;
  return pendingDirectories(record)
    .filter(({ progress }) => progress.status === 'ordered')
    .filter(({ progress }) => outcomes.get(progress.orderId ?? '')?.kind === 'done')
    .reduce((current, { stepIndex }) => withStep(current, stepIndex, done), record);
}

/** While the current step is an ordered directory, orders those that follow it, one for each server. Stops at the first that has a problem. */
export function orderNextDirectories(
  state: State,
  cluster: Cluster,
  record: PlanRecord,
): { readonly record: PlanRecord; readonly orders: readonly Order[] } {
  const pending = pendingDirectories(record);
  if (pending[0]?.progress.status !== 'ordered') return { record, orders: [] };
  const orders: Order[] = [];
  const busy = new Set<string>();
  let current = record;
  for (const { stepIndex, step, progress } of pending) {
    if (state.outcomes.has(progress.orderId ?? '')) break;
    if (progress.status === 'waiting' && !busy.has(step.server)) {
      if (nextTransition({ state, cluster, step, progress, now: cluster.now }).kind !== 'order') break;
      const given = giveOrder(current, { stepIndex, step, epoch: state.epoch }, cluster);
      current = given.record;
      orders.push(given.order);
    }
    busy.add(step.server);
  }
  return { record: current, orders };
}
