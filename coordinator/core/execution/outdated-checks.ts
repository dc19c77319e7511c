// Repeats the search for remaining files if the commit of a removal had to wait. A client that has missed the removal still creates
// files on the leaving bricks, and the commit would drop them. Likewise, the directories of new bricks are checked again before a
// command with `force`, which would accept an unmounted disk or the brick of another volume, and good copies before bad ones are deleted.

import { needsForce } from '../../../shared/model/plan/add-copies.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { epochOf, withRedone, withStep } from './step-progress.ts';

/** Usually the next step follows a check at once. */
const checkLifeMs = 10_000;

/** All directories of a large plan are made within this time. */
const directoryLifeMs = 60_000;

/** Enough to check the files on all bricks of a wide subvolume. */
const copiesLifeMs = 300_000;

const mostChecks = 20;

/** A client that creates files after so many rounds has missed the mark for good. */
const mostRounds = 4;

/**
 * The record with the checks before the step at `index` set to waiting again; null if that step can be ordered. Once a commit was ordered
 * without a known result, the bricks may be gone, so they cannot be checked.
 */
export function withChecksRedone(
  state: State,
  cluster: Cluster,
  record: PlanRecord,
  index: number,
  now: number,
): PlanRecord | null {
  const { plan, steps } = record;
  const step = plan.steps[index];
  if (step === undefined) return null;
  if (step.kind === 'add-copies' ? needsForce(step) : 'isForced' in step) {
    const redone = withRedone(record, index);
    const directories = steps.filter(({ status }, at) => status !== redone.steps[at]?.status);
    return directories.some(({ endedAt }) => Math.abs(now - (endedAt ?? 0)) > directoryLifeMs)
      ? redone
      : null;
  }
  if (step.kind === 'repair-files' && step.stage === 'discard') {
    const first = plan.steps.findIndex(isOfCopies);
    return Math.abs(now - (steps[first]?.endedAt ?? now)) > copiesLifeMs
      ? withRedone(record, index, isOfCopies)
      : null;
  }
  if (step.kind !== 'remove-brick-commit' || steps[index]?.status !== 'waiting') return null;
  // Only the mark is left to remove.
  if (volumeById(cluster, step.volumeId)?.volume.bricks.length !== step.brickCountBefore) return null;
  const first = plan.steps.slice(0, index).findLastIndex((step) => !isCheck(step)) + 1;
  const checks = steps.slice(first, index);
  const hasWaited = steps[index].message !== null;
  if (checks.every((check, at) => !hasWaited && isCurrent(state, check, checks[at + 1]?.orderedAt ?? now)))
    return null;
  return withStep(withRedone(record, index, isCheck), index, { message: null });
}

/** The record with the move before the step at `index` set to waiting again, if that is a search which has found a file; otherwise null. */
export function withEmptyingRedone(
  { outcomes }: State,
  record: PlanRecord,
  index: number,
): PlanRecord | null {
  const { plan, steps } = record;
  const at = plan.steps.slice(0, index + 1).findLastIndex((step) => !isCheck(step));
  const rounds = (steps[at]?.rounds ?? 0) + 1;
  const hasFound = outcomes.get(steps[index]?.orderId ?? '')?.kind === 'failed';
  const isAfterMove = at < index && index < plan.steps.length && plan.steps[at]?.kind === 'rebalance';
  if (!isAfterMove || !hasFound || rounds >= mostRounds) return null;
  const redone = withRedone(record, index + 1, (step) => isCheck(step) || step === plan.steps[at]);
  return withStep(redone, at, { rounds, refusals: 0, repeats: 0, reminders: 0, message: null });
}

function isOfCopies(step: Step): boolean {
  return step.kind === 'repair-files' && step.stage === 'check';
}

function isCheck({ kind }: Step): boolean {
  return kind === 'check-emptied';
}

/** Whether the result of `check` still counted at `usedAt`. Outcomes are dated by their arrival, so a late one seems to have begun late. */
function isCurrent({ epoch, outcomes }: State, check: StepProgress, usedAt: number): boolean {
  const { orderId, orderedAt, endedAt } = check;
  const beganAt = outcomes.get(orderId ?? '')?.beganAt ?? 0;
  const lateMs = Math.max(0, beganAt - (orderedAt ?? beganAt));
  return epochOf(check) === epoch && lateMs + Math.abs(usedAt - (endedAt ?? 0)) <= checkLifeMs;
}

/** Why the checks before the step at `index` are not repeated again; null if they are. */
export function whyCheckLimitReached({ plan, steps }: PlanRecord, index: number): string | null {
  const next =
    plan.steps[index]?.kind === 'remove-brick-commit'
      ? 'the removal could never be committed'
      : 'could never be added';
  return (steps[index - 1]?.attempts ?? 0) < mostChecks
    ? null
    : `the bricks were checked ${mostChecks} times, and ${next} right afterwards`;
}
