// Updates a plan's record when steps are ordered, done or redone. Records are immutable: each function returns a new record, or the same
// object if nothing changes, so an activation saves only changes.

import { present } from '../../../shared/lib/assert.ts';
import { type Order, ticketLifeMs } from '../../../shared/model/plan/order.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, serverNamed, volumeById } from '../cluster/cluster.ts';
import { directoriesIn } from '../cluster/directory-jobs.ts';
import type { Transition } from './step-rule.ts';
import { stepRules } from './step-rules.ts';

/** The epoch of the step's newest order; 0 if it was never ordered. */
export function epochOf(progress: StepProgress): number {
  return Number(progress.orderId?.split('.')[0] ?? 0);
}

export function ticketOf(cluster: Cluster, server: string): string | undefined {
  return serverNamed(cluster, server)?.state.report.ticket;
}

/** The next order for the step at `stepIndex` from the coordinator of that epoch, and the updated record. */
export function giveOrder(
  record: PlanRecord,
  {
    stepIndex,
    step: own,
    epoch,
    isReminder,
    followUp,
  }: { stepIndex: number; step: Step; epoch: number; isReminder?: boolean; followUp?: Step },
  cluster: Cluster,
): { readonly order: Order; readonly record: PlanRecord } {
  const { now } = cluster;
  const step = followUp ?? own;
  const before = record.steps[stepIndex];
  const attempts = (before?.attempts ?? 0) + 1;
  const { report, reportAt } = present(serverNamed(cluster, step.server), 'the server of a step').state;
  // The ticket was issued before the report with it was sent.
  const deadline = reportAt + ticketLifeMs;
  const order: Order = {
    id: `${epoch}.${record.plan.id}.${stepIndex}.${attempts}`,
    epoch,
    plan: record.plan.id,
    stepIndex,
    server: step.server,
    issuedAt: now,
    deadline,
    step,
    ticket: present(report.ticket, 'a ticket'),
  };
  const counter = followUp ? 'followUps' : isReminder ? 'reminders' : 'repeats';
  const given = withStep(record, stepIndex, {
    status: 'ordered',
    attempts,
    ...((followUp || before?.status === 'ordered') && { [counter]: (before?.[counter] ?? 0) + 1 }),
    // A reminder follows an order that was not refused.
    ...(isReminder && { refusals: 0 }),
    ...(before?.refusalCode && { refusalCode: null }),
    orderId: order.id,
    ...('taskIdBefore' in step ? { taskIdBefore: step.taskIdBefore } : {}),
    orderedAt: now,
    ...(attempts > 1 && step.kind === 'heal' && step.beginsAnew === true && { restartedAt: now }),
    ...(attempts === 1 && directoriesFor(step, cluster)),
    firstOrderedAt: before?.firstOrderedAt ?? now,
    ...(before?.hasBegun === true ? { hasBegun: false } : {}),
    deadline,
    retryAt: null,
    message: null,
  });
  return { order, record: given };
}

/** Later expansions are estimated by the speed of this one. */
function directoriesFor(step: Step, cluster: Cluster): Pick<StepProgress, 'directories'> {
  const volume = step.kind === 'add-brick' ? volumeById(cluster, step.volumeId) : undefined;
  const directories = volume === undefined ? null : directoriesIn(volume);
  return directories === null ? {} : { directories };
}

/** The change to a step whose order was refused, or whose task has failed. */
export function awaitingRetry(
  { refusals = 0, failedTasks = 0 }: StepProgress,
  { at, message, refusalCode, taskIdBefore }: Extract<Transition, { kind: 'retry' }>,
): Partial<StepProgress> {
  const waiting = { status: 'waiting', retryAt: at, message } as const;
  return taskIdBefore === undefined
    ? { ...waiting, refusals: refusals + 1, ...(refusalCode && { refusalCode }) }
    : { ...waiting, refusals: 0, failedTasks: failedTasks + 1, taskIdBefore };
}

/** The record with a change to one step; the same object if nothing changes. */
export function withStep(record: PlanRecord, index: number, change: Partial<StepProgress>): PlanRecord {
  const before = record.steps[index];
  if (before === undefined) return record;
  const isSame = Object.entries(change).every(([key, value]) => before[key as keyof StepProgress] === value);
  if (isSame) return record;
  return { ...record, steps: record.steps.with(index, { ...before, ...change }) };
}

/** The record with the steps right before `index` set to waiting again, by default those that a refusal of that step may have undone. */
export function withRedone(
  record: PlanRecord,
  index: number,
  isRedone = ({ kind }: Step): boolean => stepRules[kind].isUndoneByRefusal === true,
): PlanRecord {
  let redone = record;
  for (let at = index - 1; at >= 0; at -= 1) {
    const step = record.plan.steps[at];
    if (step === undefined || !isRedone(step)) break;
    redone = withStep(redone, at, { status: 'waiting', orderId: null, endedAt: null });
  }
  return redone;
}
