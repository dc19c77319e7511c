// Creates the directories of new bricks on several servers at the same time. They change nothing in the pool and do not depend on each other.
// A directory can only time out or fail its plan as the current step (advance-plan.ts).
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { nextTransition } from './advance-step.ts';
import { afterRefusal } from './retry-and-timeout.ts';
import { awaitingRetry, giveOrder, withStep } from './step-progress.ts';

/** Limits the orders in flight, and the work of an activation. */
const mostAtOnce = 32;

interface Directory {
  readonly stepIndex: number;
  readonly step: Step;
  readonly progress: StepProgress;
}

/** The unfinished directories from the current step up to the next step of another kind; at most `mostAtOnce`. */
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

/** Records the outcomes of ordered directories. The plan then shows which server it is waiting for, and delays before retries overlap. */
export function withDirectoryOutcomes({ outcomes }: State, record: PlanRecord, now: number): PlanRecord {
  const isEnding = record.status !== 'running' && record.status !== 'paused';
  return pendingDirectories(record).reduce((current, { stepIndex, progress }, place) => {
    const outcome = outcomes.get(progress.orderId ?? '');
    if (progress.status !== 'ordered' || outcome === undefined) return current;
    return withStep(
      current,
      stepIndex,
      changeAfter(outcome, { progress, isCurrent: place === 0, isEnding, now }),
    );
  }, record);
}

interface DirectoryContext {
  readonly progress: StepProgress;
  /** The current step gets its message from advance-plan.ts. */
  readonly isCurrent: boolean;
  readonly isEnding: boolean;
  readonly now: number;
}

function changeAfter(
  outcome: Outcome,
  { progress, isCurrent, isEnding, now }: DirectoryContext,
): Partial<StepProgress> {
  const { kind, message } = outcome;
  if (kind === 'done')
    return { status: 'done', endedAt: now, message: null, ...(progress.stalled && { stalled: null }) };
  if (kind === 'failed' && isEnding) return { status: 'failed', endedAt: now, message };
  if (kind === 'failed' || kind === 'unknown') return isCurrent ? {} : { message };
  if (isEnding) return { status: 'waiting', message };
  const next = afterRefusal(outcome, progress, now);
  return next.kind === 'retry' ? awaitingRetry(progress, next) : {};
}

/** While the current step is an ordered directory, orders those that follow it, one for each server. Stops at one that may fail the plan. */
export function orderNextDirectories(
  state: State,
  cluster: Cluster,
  record: PlanRecord,
  now: number,
): { readonly record: PlanRecord; readonly orders: readonly Order[] } {
  const pending = pendingDirectories(record);
  if (pending[0]?.progress.status !== 'ordered') return { record, orders: [] };
  const orders: Order[] = [];
  const busy = new Set<string>();
  let current = record;
  for (const { stepIndex, step, progress } of pending) {
    if (progress.status === 'ordered' && state.outcomes.has(progress.orderId ?? '')) break;
    const isNext = progress.status === 'waiting' && !busy.has(step.server);
    if (isNext && nextTransition({ state, cluster, step, progress, now }).kind === 'order') {
      const given = giveOrder(current, { stepIndex, step, epoch: state.epoch }, cluster);
      current = given.record;
      orders.push(given.order);
    }
    busy.add(step.server);
  }
  return { record: current, orders };
}
