// The delays before a step is retried, and how long it waits for other servers.

import { backoffMs } from '../../../shared/lib/backoff.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Outcome } from '../../../shared/model/plan/order.ts';
import type { StepProgress } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';
import { onThisClock } from './latest-possible-end.ts';
import type { StepObservation, Transition } from './step-rule.ts';

/** Longest delay between two attempts at a busy Gluster, without its jitter. */
const longestBackOffMs = 30_000;

/** Delays of 1, 2, 4, 8, 16 and then 30 s each add up to at least 3.5 min: glusterd drops a stale lock after 3 min. */
const mostRefusals = 12;

/** Each delay is up to half longer, which avoids repeated collisions with another client of the same rhythm. */
const jitterShare = 0.5;

/** The longest possible delay: a time further ahead was recorded before the clock was set back. */
export const longestRestMs = longestBackOffMs * (1 + jitterShare);

/**
 * How many tasks of one step may fail before the plan does. A brick that is down for a moment ends a whole fix-layout, and without a new
 * layout the volume fills up despite its new bricks.
 */
const mostFailedTasks = 3;

/** After a failed task: starts another one if that is safe, up to a limit. */
export function afterFailure(
  { sentence, endedTask }: Extract<StepObservation, { kind: 'failed' }>,
  { failedTasks = 0, orderId }: StepProgress,
  now: number,
): Transition {
  if (endedTask === undefined || failedTasks + 1 >= mostFailedTasks) return { kind: 'fail', sentence };
  const at = now + restAfter(orderId ?? '', longestBackOffMs);
  return { kind: 'retry', at, message: sentence, taskIdBefore: endedTask };
}

/** After an order that changed nothing because Gluster was busy or refused: repeats it later. */
export function afterRefusal(outcome: Outcome, progress: StepProgress, now: number): Transition {
  const { attempts, refusals = 0 } = progress;
  if (isLastRefusal(progress)) {
    return { kind: 'fail', sentence: `given up after ${attempts} attempts: ${outcome.message}` };
  }
  return {
    kind: 'retry',
    at: now + restAfter(outcome.orderId, backoffMs(refusals, 1000, longestBackOffMs)),
    message: outcome.message,
    refusalCode: outcome.code,
  };
}

/** Whether the newest order is not repeated if it is refused. */
export function isLastRefusal({ refusals = 0 }: StepProgress): boolean {
  return refusals + 1 >= mostRefusals;
}

/** The delay after the order of that id, in ms: from `leastMs` to half as much more. Deterministic, like all code here. */
function restAfter(orderId: string, leastMs: number): number {
  const share = Number.parseInt(sha256Hex(orderId).slice(0, 8), 16) / 2 ** 32;
  return leastMs + Math.round(leastMs * jitterShare * share);
}

/** Longer than a server needs to boot and check its disks. */
const patienceMs = 30 * minuteMs;

type Stall = NonNullable<StepProgress['stalled']>;

/**
 * Ends `transition` if its step has waited too long for other servers. Also returns since when the step is stalled: since it could neither be
 * ordered nor seen in progress, as hours of moving files are not a wait. The time restarts with each epoch, because a new coordinator has
 * seen nothing of the time before.
 */
export function withTimeout(
  transition: Transition,
  { state, progress, now }: { state: State; progress: StepProgress; now: number },
): { readonly transition: Transition; readonly stalled: Stall | null } {
  if (transition.kind !== 'wait' || transition.until !== null) return { transition, stalled: null };
  const stalled = stallOf(progress, state.epoch, now);
  const until = onThisClock(stalled.since, state, now) + patienceMs;
  if (now < until) return { transition: { ...transition, until }, stalled };
  const sentence = `given up after 30 min without progress; ${transition.message ?? 'unknown reason'}`;
  return { transition: { kind: 'fail', sentence }, stalled };
}

/** A time in the future was recorded before the clock was set back. */
function stallOf({ stalled }: StepProgress, epoch: number, now: number): Stall {
  return stalled?.epoch === epoch && stalled.since <= now ? stalled : { since: now, epoch };
}
