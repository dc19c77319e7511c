// When Mortar tries a change to the shares of a volume again, concluded from its plans. Each share counts separately, so one that cannot be set
// up does not hold back the others.
import { backoffMs } from '../../../shared/lib/backoff.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { allowOption } from '../clients/allow-list.ts';
import { shareAccessIn } from '../clients/share-access.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { endedSince } from './ended-since.ts';

/** The pause after a failure doubles from one minute to four hours. */
export const mostAttempts = 10;
/** The wait after a change that was made, in case a script reverts it repeatedly. */
const restMs = 5 * minuteMs;

export interface Attempts {
  /** The number of failures since the last success, or since an operator changed a share. */
  readonly failures: number;
  /** Why the last attempt failed. Null if it did not. */
  readonly message: string | null;
  /** The earliest time of the next attempt; null if there is none before an operator changes a share. */
  readonly nextAt: number | null;
}

/** Returns the earlier attempts at a step. */
export type AttemptsAt = (step: Step) => Attempts | undefined;

export function shareAttempts(state: State, volume: VolumeName, now: number): AttemptsAt {
  const attempts = new Map<string, Attempts>();
  for (const { plan, steps, status, endedAt, message } of sharePlans(state, volume, now)) {
    const end = plan.steps.findIndex((_, at) => steps[at]?.status !== 'done');
    for (const [at, step] of plan.steps.entries()) {
      if (end !== -1 && at > end) break;
      const isDone = at !== end;
      if (!isDone && status !== 'failed') break;
      const failures = isDone ? 0 : (attempts.get(keyOf(step))?.failures ?? 0) + 1;
      const pauseMs = isDone ? restMs : backoffMs(failures - 1, minuteMs);
      // The clock was set back since.
      const isAhead = endedAt === null || endedAt > now;
      const nextAt = failures >= mostAttempts ? null : isAhead ? now : endedAt + pauseMs;
      attempts.set(keyOf(step), { failures, message: isDone ? null : message, nextAt });
    }
  }
  return (step) => attempts.get(keyOf(step));
}

/** The ended plans for the shares of `volume` since an operator last changed a share, oldest first. */
export function sharePlans(state: State, volume: VolumeName, now: number): PlanRecord[] {
  const { shareChanges } = state;
  if (shareChanges === undefined) return [];
  const own = plansNaming(state, volume).filter(({ plan: { goal } }) => goal.kind === 'set-shares');
  // A share that was requested while a plan was running is not part of it.
  const timeOf = ({ plan }: PlanRecord) => plan.writtenAt;
  return endedSince(state, own, { since: shareChanges.changedAt, now, timeOf });
}

/** Equal for steps with the same effect on shares. */
function keyOf(step: Step): string {
  if (step.kind === 'set-share') return `${step.share} ${step.sizeBytes}`;
  if (step.kind !== 'set-option') return step.kind;
  return step.option === allowOption ? shareAccessIn(step.value) : step.option;
}
