// Repeats the search for remaining files if the commit of a removal had to wait. A client that has missed the removal still creates
// files on the leaving bricks, and the commit would drop them.
import type { PlanRecord } from '../../../shared/model/plan.ts';
import { epochOf, withRedone, withStep } from './step-progress.ts';

/** Usually the commit follows the last check at once. */
const checkLifeMs = 10_000;

const mostChecks = 20;

/**
 * The record with the checks before the step at `index` set to waiting again; null if that step can be ordered. Once a commit was ordered
 * without a known result, the bricks may be gone, so they cannot be checked.
 */
export function withChecksRedone(
  record: PlanRecord,
  index: number,
  epoch: number,
  now: number,
): PlanRecord | null {
  const [check, commit] = [record.steps[index - 1], record.steps[index]];
  const isDue = record.plan.steps[index]?.kind === 'remove-brick-commit' && commit?.status === 'waiting';
  if (!isDue || check?.endedAt == null) return null;
  // A restarted coordinator learns of the result late.
  if (epochOf(check) === epoch && Math.abs(now - check.endedAt) <= checkLifeMs) return null;
  const redone = withRedone(record, index, ({ kind }) => kind === 'check-emptied');
  return redone === record ? null : withStep(redone, index, { message: null });
}

/** Why the checks before the step at `index` are not repeated again; null if they are. */
export function whyChecksEnd({ steps }: PlanRecord, index: number): string | null {
  return (steps[index - 1]?.attempts ?? 0) < mostChecks
    ? null
    : `the bricks were checked ${mostChecks} times, and the removal could never be committed right afterwards`;
}
