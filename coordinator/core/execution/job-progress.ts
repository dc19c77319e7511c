// The progress of a plan's long work: how much was moved or healed, the average speed and the time left. It is computed from the newest
// reports and what was stored with the first order, so a restarted coordinator returns the same.
import { isUnderWay, type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { stuckSince } from './heal-progress.ts';
import { withMoveId } from './rules/move-rules.ts';
import type { WorkDone } from './step-rule.ts';
import { ruleOf } from './step-rules.ts';

export interface JobProgress extends Omit<WorkDone, 'isWaiting'> {
  readonly kind: Step['kind'];
  readonly stepIndex: number;
  /** ms since 1970. */
  readonly startedAt: number;
  readonly bytesPerSecond: number | null;
  /** The time left at the average speed until now, ms; null if unknown. */
  readonly timeLeftMs: number | null;
  /** Whether `share` and `timeLeftMs` are estimated from the expected amount, because GlusterFS does not report the total. */
  readonly isEstimated: boolean;
}

export function progressOf(record: PlanRecord, cluster: Cluster): JobProgress | null {
  if (!isUnderWay(record.status)) return null;
  for (const [stepIndex, step] of stepsOf(record).entries()) {
    const progress = record.steps[stepIndex];
    const startedAt = progress?.firstOrderedAt ?? progress?.orderedAt ?? null;
    if (progress?.status !== 'ordered' || startedAt === null) continue;
    const work = ruleOf(step).workDone?.(withMoveId(step, record.plan, progress), cluster, progress) ?? null;
    if (work === null) return null;
    const { isWaiting = false, ...done } = work;
    const elapsedMs = Math.max(0, cluster.now - startedAt);
    const { bytes } = done;
    const isEstimated = done.share === null;
    const share = done.share ?? expectedShare(record, bytes);
    const isTelling =
      share !== null && share > 0 && share < 1 && !isWaiting && stuckSince(step, cluster, progress) === null;
    return {
      kind: step.kind,
      stepIndex,
      startedAt,
      ...done,
      share,
      isEstimated: isEstimated && share !== null,
      bytesPerSecond:
        bytes === null || elapsedMs === 0 || isWaiting ? null : Math.round((1000 * bytes) / elapsedMs),
      timeLeftMs: isTelling ? Math.round((elapsedMs * (1 - share)) / share) : null,
    };
  }
  return null;
}

/**
 * The moved share of what earlier steps have left of the expected amount: as previewed, or the part of the data that belongs on new bricks.
 * Null if nothing was moved yet, or more than expected.
 */
function expectedShare({ plan, steps }: PlanRecord, bytes: number | null): number | null {
  const { balance, before, after } = plan;
  const added = Math.max(0, after.sizeBytes - before.sizeBytes);
  const used = before.sizeBytes - before.freeBytes;
  const whole = balance?.movingBytes ?? (used * added) / Math.max(1, after.sizeBytes);
  const expected = steps.reduce((left, { movedBytes = 0 }) => left - movedBytes, whole);
  return bytes === null || bytes === 0 || bytes >= expected ? null : bytes / expected;
}
