// Finds earlier plans for a volume that affect the next one: the number of growths per day, and when the last one ended. Plans are matched
// by the volume's id, so a new volume with an old name starts without a history.

import { compareText } from '../../../shared/lib/compare-text.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { GoalKind } from '../../../shared/model/plan/goal.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { StepKind } from '../../../shared/model/plan/step.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { openPlansFor, plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import type { RecordFor } from '../plans/goal-rule.ts';
import { newestOpen } from '../plans/stored-plans.ts';

/** The volume's plans with a goal of that kind. */
export function plansOfKind<K extends GoalKind>(state: State, volume: Volume, kind: K): RecordFor<K>[] {
  return ofKind(plansFor(state, volume), kind);
}

function ofKind<K extends GoalKind>(records: readonly PlanRecord[], kind: K): RecordFor<K>[] {
  return records.filter((record): record is RecordFor<K> => record.plan.goal.kind === kind);
}

/** The newest proposed growth that waits for approval, or undefined. An activation ends all others. */
export function openProposal(state: State, volume: Volume): RecordFor<'grow'> | undefined {
  return newestOpen(ofKind(openPlansFor(state, volume), 'grow'));
}

/**
 * Whether the volume may have grown. Failed plans count, or a failing plan would repeat forever. A cancelled plan counts if its bricks were
 * added before.
 */
function mayHaveGrown({ status, plan, steps }: PlanRecord): boolean {
  if (status !== 'cancelled') return status !== 'proposed';
  const growing: readonly StepKind[] = ['add-brick', 'grow-filesystem'];
  return plan.steps.some(({ kind }, index) => growing.includes(kind) && steps[index]?.status === 'done');
}

/**
 * The volume's growths that have ended, by end time. Plans that only grew filesystems in place are left out, because the volume can be
 * evaluated again as soon as their new sizes are reported.
 */
export function endedGrowths(state: State, volume: Volume): PlanRecord[] {
  return plansOfKind(state, volume, 'grow')
    .filter((record) => record.endedAt !== null && mayHaveGrown(record))
    .filter((record) => record.plan.steps.some((step) => step.kind === 'add-brick'))
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0));
}

/** The start times of the growths in the last 24 hours, oldest first. */
export function startsWithinDay(state: State, volume: Volume, now: number): number[] {
  return plansOfKind(state, volume, 'grow')
    .filter(mayHaveGrown)
    .map((record) => record.startedAt ?? 0)
    .filter((startedAt) => startedAt > now - dayMs && !isFromClockAhead(startedAt, now, dayMs))
    .sort((a, b) => a - b);
}

/** How long an operator's refusal of a growth or a rebalance holds. A week matches the working rhythm of operators. */
export const refusalMs = 7 * dayMs;

/** Those of `records` that an operator cancelled within `refusalMs` before `now`, the last one first. */
export function refusalsAmong<R extends PlanRecord>(records: readonly R[], now: number): R[] {
  return records
    .filter(({ status, cancelledBy }) => status === 'cancelled' && cancelledBy != null)
    .filter(({ endedAt }) => (endedAt ?? 0) + refusalMs > now)
    .filter(({ endedAt }) => !isFromClockAhead(endedAt ?? 0, now, refusalMs))
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0) || compareText(b.plan.id, a.plan.id));
}

/** A plan that failed to create the volume's disks, or to enlarge them, less than `withinMs` before `now`; undefined if none did. */
export function lastDiskFailure(
  state: State,
  volume: Volume,
  { now, withinMs, isEnlarging }: { now: number; withinMs: number; isEnlarging: boolean },
): PlanRecord | undefined {
  return plansOfKind(state, volume, 'add-disks')
    .filter(({ plan: { goal } }) => (goal.isEnlarging ?? false) === isEnlarging)
    .filter(({ status, endedAt }) => status === 'failed' && (endedAt ?? 0) + withinMs > now)
    .findLast(({ endedAt }) => !isFromClockAhead(endedAt ?? 0, now, withinMs));
}

/**
 * Whether `at` is too far after `now` (both ms since 1970) to be a valid past time: it was recorded while the clock was ahead, and waiting
 * for it could block changes for years. Times that are ahead by less than `spanMs`, the period for which they matter, still count, so
 * setting the clock back by seconds loses nothing.
 */
export function isFromClockAhead(at: number, now: number, spanMs = 0): boolean {
  return at > now + spanMs;
}
