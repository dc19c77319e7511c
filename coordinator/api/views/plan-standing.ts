// The state of a plan, and what its approval must show, PURE.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Plan, PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import { planWords } from '../../../shared/model/plan/plan-statuses.ts';
import { movesFiles } from '../../../shared/model/plan/step.ts';
import { riskOfMoves } from '../../../shared/model/policy/unattended-moves.ts';
import { foreseeWaits } from '../../core/execution/foresee-waits.ts';
import { whyPaused } from '../../core/execution/pause-plan.ts';
import { goalMissed } from '../../core/execution/rules/move-rules.ts';
import { unstoppedWork, whyUnseen } from '../../core/execution/unstopped-work.ts';
import type { Current } from '../../loop/current.ts';
import { type Standing, standing, withNote } from './standing.ts';

type Seen = Pick<Current, 'state' | 'cluster'>;

const severities: Readonly<Record<PlanRecord['status'], Standing['severity']>> = {
  proposed: 'warning',
  running: 'busy',
  paused: 'warning',
  stopping: 'warning',
  done: 'good',
  failed: 'critical',
  cancelled: 'quiet',
};

/**
 * A plan is `waiting` while it is held, lacks a server or its next step has a reason not to begin, and `pausing` until its work has
 * stopped. A proposal with an `obstacle` is `blocked`.
 */
export function planStanding(
  record: PlanRecord,
  { state, cluster }: Seen,
  obstacle: string | null = null,
): Standing {
  const { plan, status, steps, startedAt, endedAt, stop, message } = record;
  if (obstacle !== null) {
    const reason = `the plan cannot be approved now: ${obstacle}`;
    return withNote(standing(planWords.proposed, 'warning', { reason }), 'blocked', 'warning');
  }
  const hold = status === 'paused' || status === 'running' ? whyPaused(state, record) : null;
  const work = hold === null ? null : unstoppedWork(state, cluster, record);
  if (work !== null && status === 'paused') return standing('pausing', 'warning', { reason: work });
  if (hold !== null && work === null && status === 'running')
    return standing('waiting', 'quiet', { reason: hold });
  const at = steps.findIndex((step) => step.status !== 'done');
  const next = steps[at];
  const unseen = whyUnseen(state, cluster, record);
  if (status === 'running' && unseen !== null)
    return standing('waiting', 'warning', { reason: `step ${at + 1}: ${unseen}` });
  if (status === 'running' && next?.status === 'waiting' && next.message !== null) {
    const since = steps[at - 1]?.endedAt ?? startedAt;
    return standing('waiting', 'quiet', { since, reason: `step ${at + 1}: ${next.message}` });
  }
  const since = status === 'paused' ? null : (endedAt ?? stop?.beganAt ?? startedAt ?? plan.writtenAt);
  const missed = status === 'done' && steps.find((step) => step.message?.includes(goalMissed));
  if (missed) return standing(planWords.done, 'warning', { since, reason: missed.message });
  const reason = status === 'stopping' && unseen !== null ? `${message}; ${unseen}` : message;
  return standing(planWords[status], severities[status], { since, reason });
}

const stepSeverities = { waiting: 'quiet', done: 'good', failed: 'critical' } as const;

/** A step is interrupted if its plan ended while it was in progress. Its work went on after its last report, until the stop. */
export function stepStanding(
  { status, message: reason }: StepProgress,
  { endedAt }: PlanRecord,
  unseen: string | null = null,
): Standing {
  if (status !== 'ordered') return standing(status, stepSeverities[status], { reason });
  if (unseen !== null) return standing('waiting', 'warning', { reason: unseen });
  if (endedAt === null) return standing('in progress', 'busy', { reason });
  return standing('interrupted', 'quiet', {
    reason: reason && `last report: ${reason.replace(' so far', '').replace(/^moved/, '$& at least')}`,
  });
}

/** Returns `adds 7.8 TiB with 3 bricks` or `moves about 144 GiB`. Null if the plan neither changes the size nor moves files. */
export function describeEffect({ before, after, balance }: Plan): string | null {
  if (balance !== undefined) {
    const time = balance.expectedMs === null ? '' : ` in about ${formatDuration(balance.expectedMs)}`;
    return `moves about ${formatBytes(balance.movingBytes)} of files${time}`;
  }
  const [bytes, bricks] = [after.sizeBytes - before.sizeBytes, after.bricks - before.bricks];
  if (bytes === 0) return null;
  const means = bricks === 0 ? '' : ` with ${counted(Math.abs(bricks), 'brick')}`;
  return `${bytes > 0 ? 'adds' : 'removes'} ${formatBytes(Math.abs(bytes))}${means}`;
}

/** What an approval accepts besides the risks: the waits of the plan, and what every move of files leaves possible. */
export function caveatsOf(record: PlanRecord, { state, cluster }: Seen): string[] {
  const waits = foreseeWaits(state, cluster, record).map((wait) => `After the approval, ${wait}.`);
  return record.plan.steps.some(movesFiles) ? [...waits, riskOfMoves] : waits;
}
