// Advances a running plan: marks steps as done by the reports, orders the next step, or waits. The current step is the first that is not
// done. At most one order is in flight, except for brick directories. A sent order proves nothing, so a coordinator that was killed at any
// point resumes with the same result.

import type { Order } from '../../../shared/model/plan/order.ts';
import { type PlanRecord, type StepProgress, stepsOf } from '../../../shared/model/plan/plan.ts';
import { isOfSession, type Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { nextTransition, whilePaused } from './advance-step.ts';
import { whyAfterOthers } from './concurrent-plans.ts';
import { noteHealProgress } from './heal-progress.ts';
import { mayRunUntil, progressNow } from './latest-possible-end.ts';
import { whyCheckLimitReached, withChecksRedone, withEmptyingRedone } from './outdated-checks.ts';
import { orderNextDirectories, withDirectoryOutcomes } from './parallel-directories.ts';
import { whyPaused } from './pause-plan.ts';
import { whyAwaitsUpgrade } from './release-hold.ts';
import { withTimeout } from './retry-and-timeout.ts';
import { moveOf } from './rules/move-rules.ts';
import { stepAsOrdered } from './step-as-ordered.ts';
import { awaitingRetry, giveOrder, withRedone, withStep } from './step-progress.ts';
import { beginStop, stepsToStop, waitForNews, withFailedStop, withQuiet } from './stop-plan.ts';
import { taskOn } from './volume-task.ts';

export interface Advance {
  /** The same object when nothing has changed. */
  readonly record: PlanRecord;
  readonly orders: readonly Order[];
  /** When the plan can continue without a new report (ms since 1970); null if it needs one. */
  readonly wakeAt: number | null;
}

/** Advances `record`, which is running, as far as the cluster and the outcomes allow at `now` (ms since 1970). */
export function advancePlan(state: State, cluster: Cluster, record: PlanRecord, now: number): Advance {
  const advance = advanceInSequence(state, cluster, withDirectoryOutcomes(state, record, now), now);
  if (advance.record.status === 'failed')
    return { ...advance, record: withDirectoryOutcomes(state, advance.record, now) };
  const hold = whyPaused(state, record) ?? whyAwaitsUpgrade(cluster, advance.record);
  if (advance.record.status !== 'running' || hold !== null) return advance;
  const next = orderNextDirectories(state, cluster, advance.record, now);
  return { ...advance, record: next.record, orders: [...advance.orders, ...next.orders] };
}

function advanceInSequence(state: State, cluster: Cluster, record: PlanRecord, now: number): Advance {
  const isStopping = record.status === 'stopping';
  const first = isStopping ? record.plan.steps.length : 0;
  const busyUntil = mayRunUntil(state, record.steps.slice(0, first), now);
  if (busyUntil !== null) return { record, orders: [], wakeAt: busyUntil };
  let current = isStopping ? withQuiet(record, now) : record;
  const paused = whyPaused(state, record);
  const ofPlan = {
    plan: record.plan,
    isUnattended: record.approvedBy === 'policy',
  };
  for (const [index, planned] of stepsOf(record).entries()) {
    const stored = current.steps[index];
    if (index < first || stored === undefined || stored.status === 'done') continue;
    if (isStopping && stored.status === 'failed') continue;
    const progress = progressNow(stored, state, now);
    const step = stepAsOrdered(planned, progress, record, state, cluster);
    const hold = paused ?? whyAwaitsUpgrade(cluster, record, index) ?? whyAfterOthers(state, record, index);
    const next =
      waitForNews(state, cluster, current, { step, progress }) ??
      nextTransition({ state, cluster, step, progress, now, ...ofPlan });
    const { transition, stalled } =
      hold === null
        ? withTimeout(next, { state, progress, now })
        : { transition: whilePaused(next, hold), stalled: null };
    if (stalled !== (progress.stalled ?? null)) current = withStep(current, index, { stalled });
    current = withStep(current, index, noteHealProgress(step, cluster, progress, state.steadySince));
    switch (transition.kind) {
      case 'done': {
        current = withStep(current, index, {
          status: 'done',
          endedAt: now,
          retryAt: null,
          message: transition.message,
          ...movedBy(step, cluster, progress),
        });
        continue;
      }
      case 'fail': {
        const again = withEmptyingRedone(state, current, index);
        if (again !== null) return advanceInSequence(state, cluster, again, now);
        const { sentence } = transition;
        const failed = withFailure(current, index, sentence, now);
        // New bricks are complete without the other cluster. A finding names the servers that its session lacks.
        if (isOfSession(step) && record.plan.goal.kind !== 'geo-replicate')
          return end(state, current, { ...failed, status: 'done', message: sentence }, now);
        if (!isStopping) return stopAfterFailure(state, failed, sentence, now);
        const openUntil = mayRunUntil(state, current.steps, now);
        if (openUntil !== null) return { record: current, orders: [], wakeAt: openUntil };
        current = withFailedStop(failed, step, sentence);
        continue;
      }
      case 'order': {
        const redone = withChecksRedone(state, cluster, current, index, now);
        if (redone !== null) {
          // A check removes the marks that a running add-brick has just written.
          const openUntil = stored.status === 'ordered' ? mayRunUntil(state, [stored], now) : null;
          if (openUntil !== null) return { record: current, orders: [], wakeAt: openUntil };
          const why = whyCheckLimitReached(current, index);
          if (why === null) return advanceInSequence(state, cluster, redone, now);
          return stopAfterFailure(state, withFailure(current, index, why, now), why, now);
        }
        const given = giveOrder(
          current,
          { ...transition, stepIndex: index, step, epoch: state.epoch },
          cluster,
        );
        return { record: given.record, orders: [given.order], wakeAt: null };
      }
      case 'retry': {
        const retried = withStep(current, index, awaitingRetry(progress, transition));
        // Redo earlier steps only after the outcome: while the step may still be running, its files and directories must not be touched.
        return { record: withRedone(retried, index), orders: [], wakeAt: transition.at };
      }
      case 'watch': {
        const { message, hasBegun } = transition;
        const watched = withStep(current, index, {
          message,
          ...(hasBegun && !progress.hasBegun && begunTask(step, cluster)),
        });
        return { record: watched, orders: [], wakeAt: null };
      }
      case 'wait': {
        const { message, until } = transition;
        return { record: withStep(current, index, { message }), orders: [], wakeAt: until };
      }
    }
  }
  const { stop, message } = current;
  const ended = stop == null ? { status: 'done', message: null } : { status: stop.ends, message };
  return end(state, current, { ...current, ...ended } as PlanRecord, now);
}

function withFailure(record: PlanRecord, index: number, message: string, now: number): PlanRecord {
  return withStep(record, index, { status: 'failed', endedAt: now, message });
}

/** The note that the work of `step` was seen in progress. */
function begunTask(step: Step, cluster: Cluster): Partial<StepProgress> {
  return { hasBegun: true, ...('taskIdBefore' in step && { taskId: taskOn(step, cluster) }) };
}

/** The bytes that all rounds of a finished move have moved. Its server loses this figure at the next one. */
function movedBy(step: Step, cluster: Cluster, { movedBytes = 0 }: StepProgress): { movedBytes?: number } {
  const move = step.kind === 'rebalance' ? moveOf(step, cluster) : undefined;
  return move === undefined ? {} : { movedBytes: movedBytes + move.bytes };
}

/** Fails the plan after stopping what it has begun, as far as possible, and after the end of any order in flight. */
function stopAfterFailure(state: State, record: PlanRecord, sentence: string, now: number): Advance {
  const steps = stepsToStop(record);
  if (steps.length === 0 && mayRunUntil(state, record.steps, now) === null) {
    return end(state, record, { ...record, status: 'failed', message: sentence }, now);
  }
  const stop = { ends: 'failed', message: sentence, beganAt: now } as const;
  return { record: beginStop(record, steps, stop), orders: [], wakeAt: now };
}

/** Ends the plan with the record `ended`, or keeps `record` while one of its orders may still begin or run. */
function end(state: State, record: PlanRecord, ended: PlanRecord, now: number): Advance {
  const wakeAt = mayRunUntil(state, record.steps, now);
  return { record: wakeAt === null ? { ...ended, endedAt: now } : record, orders: [], wakeAt };
}
