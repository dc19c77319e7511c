// Advances a repair like any plan, but its cause must still be there at the first order and the first discard, and gone after the last step.
import { formatDuration } from '../../../../shared/lib/duration.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { openPlans } from '../../cluster/plan-index.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { type Advance, advancePlan } from '../../execution/advance-plan.ts';
import { endPlan } from '../../execution/cancel-plan.ts';
import { onlyAwaitsEnd } from '../../execution/concurrent-plans.ts';
import { onThisClock } from '../../execution/latest-possible-end.ts';
import { whyPaused } from '../../execution/pause-plan.ts';
import { whyAwaitsUpgrade } from '../../execution/release-hold.ts';
import { withTimeout } from '../../execution/retry-and-timeout.ts';
import { withStep } from '../../execution/step-progress.ts';
import type { RecordFor } from '../../plans/goal-rule.ts';
import { untouchedStep } from '../../plans/propose-plan.ts';
import { findCause, unheardSince, whyNeedless } from './find-cause.ts';
import { judgeCause } from './repair-goal.ts';
import { repairTable } from './repair-table.ts';

/** Ten reports of each server. */
const usualLimitMs = 5 * minuteMs;

export function isRepair(record: PlanRecord): record is RecordFor<'repair'> {
  return record.plan.goal.kind === 'repair';
}

/** Whether a repair may begin or end now because of the findings. Those of the last activation are too old for that. */
export function needsCurrentFindings(state: State): boolean {
  return openPlans(state)
    .filter(isRepair)
    .some((record) => {
      if (record.status !== 'proposed' && isUntouched(record)) return true;
      const mayEnd = record.status === 'proposed' || onlyAwaitsEnd(record);
      return mayEnd && findCause(state, record.plan.goal) === undefined;
    });
}

/** Advances `record`, which is in progress. */
export function advanceRepair(state: State, cluster: Cluster, record: RecordFor<'repair'>): Advance {
  if (onlyAwaitsEnd(record) && record.stop == null) return awaitEnd(state, cluster, record);
  const isBeginning =
    isUntouched(record) && (whyPaused(state, record) ?? whyAwaitsUpgrade(cluster, record)) === null;
  const held = isBeginning ? holdBack(state, cluster, record) : null;
  const advance = held ?? advancePlan(state, cluster, record, cluster.now);
  if (advance.record.status !== 'done') return holdDiscard(state, cluster, record, advance) ?? advance;
  // Other plans are complete without their session with another cluster.
  if (!onlyAwaitsEnd(advance.record)) return resting({ ...advance.record, status: 'failed' });
  return awaitEnd(state, cluster, { ...record, steps: advance.record.steps });
}

function isUntouched({ steps }: PlanRecord): boolean {
  return steps.every(({ status, attempts }) => status === 'waiting' && attempts === 0);
}

/** Null if the first order may be given. */
function holdBack(state: State, cluster: Cluster, record: RecordFor<'repair'>): Advance | null {
  const { now } = cluster;
  const needless = whyNeedless(state, cluster, record.plan);
  if (needless !== null) return resting(endPlan(record, needless, now));
  const objection = judgeCause(state, cluster, record);
  if (objection === null) return null;
  if (objection.isFinal) return resting(endPlan(record, objection.sentence, now));
  return waitAt(record, 0, objection.sentence, state, now);
}

/**
 * Takes back the first discard of `advance` unless the fault is still the same. Saving can take long, and meanwhile the chosen copy can be
 * lost, or another one be chosen by hand. The plan only waits, because a restarted agent finds the entries one by one.
 */
function holdDiscard(
  state: State,
  cluster: Cluster,
  record: RecordFor<'repair'>,
  advance: Advance,
): Advance | null {
  const index = record.plan.steps.findIndex(({ kind }) => kind === 'discard-copies');
  const progress = record.steps[index];
  if (progress?.attempts !== 0 || advance.orders[0]?.stepIndex !== index) return null;
  const objection = judgeCause(state, cluster, record);
  if (objection === null) return null;
  const why = objection.isFinal
    ? 'the copies have changed since the preview; if that lasts, cancel the plan and repeat the repair'
    : objection.sentence;
  const steps = advance.record.steps.with(index, progress);
  const isSame = steps.every((step, at) => step === record.steps[at]);
  return waitAt(isSame ? record : { ...record, steps }, index, why, state, cluster.now);
}

function waitAt(record: PlanRecord, index: number, why: string, state: State, now: number): Advance {
  const progress = record.steps[index] ?? untouchedStep;
  const message = `waiting: ${why}`;
  const { transition, stalled } = withTimeout(
    { kind: 'wait', message, until: null },
    { state, progress, now },
  );
  return transition.kind === 'fail'
    ? resting({ ...record, status: 'failed', endedAt: now, message: transition.sentence })
    : resting(withStep(record, index, { message, stalled }));
}

function awaitEnd(state: State, cluster: Cluster, record: RecordFor<'repair'>): Advance {
  const { now } = cluster;
  const { code } = record.plan.goal;
  const watchMs = record.plan.steps.findLast((step) => step.kind === 'force-start')?.watchMs ?? 0;
  const since = onThisClock(record.steps.at(-1)?.endedAt ?? now, state, now) + watchMs;
  const why = whyNotEnded(state, cluster, record, since);
  if (why === null) return resting({ ...record, status: 'done', endedAt: now, message: null });
  const hasReports = unheardSince(since, record.plan, cluster).length === 0;
  const vain = repairTable[code]?.whyInVain?.(record.plan, cluster, state, hasReports) ?? null;
  if (vain !== null) return resting({ ...record, status: 'failed', endedAt: now, message: vain });
  const limitMs = repairTable[code]?.endsWithinMs ?? usualLimitMs;
  if (now >= since + limitMs) {
    const message = `${code} has not ended within ${formatDuration(limitMs)} after the last step: ${why}`;
    return resting({ ...record, status: 'failed', endedAt: now, message });
  }
  // Without the reason, whose figures change with each report: every new message is saved.
  const message = record.message ?? `waiting for reports that show the end of ${code}`;
  return resting(message === record.message ? record : { ...record, message }, since + limitMs);
}

function whyNotEnded(
  state: State,
  cluster: Cluster,
  { plan }: RecordFor<'repair'>,
  since: number,
): string | null {
  const repair = repairTable[plan.goal.code];
  const finding = repair?.isPartial?.(plan) ? undefined : findCause(state, plan.goal);
  if (finding !== undefined) return finding.sentence;
  const unheard = unheardSince(since, plan, cluster);
  if (unheard.length > 0) return `no recent data from ${listed(unheard)}`;
  return repair?.whyNotEnded(plan, cluster, state) ?? null;
}

function resting(record: PlanRecord, wakeAt: number | null = null): Advance {
  return { record, orders: [], wakeAt };
}
