// Converts the plans in which Mortar 0.3.0 and earlier let GlusterFS move files. One that has not finished that work ends: its task is
// stopped, and no brick is removed.
import { isSameJson } from '../../shared/lib/same-json.ts';
import type { PlanRecord, StepProgress } from '../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../shared/model/plan/step.ts';

type CensusStep = Omit<StepOf<'former-rebalance'>, 'kind'> & {
  readonly kind: 'record-files' | 'verify-files';
};

const message = 'an earlier version of Mortar planned this move without guards: request it again';
const moving = ['record-files', 'rebalance', 'remove-brick-start', 'verify-files', 'remove-brick-commit'];
const untouched: StepProgress = {
  status: 'waiting',
  attempts: 0,
  ...{ orderId: null, orderedAt: null, deadline: null, retryAt: null, endedAt: null, message: null },
};

export function upgradeMoves(stored: PlanRecord): PlanRecord {
  const { plan, stop, ...record } = withEnd(stored);
  const all = [...plan.steps, ...(stop?.steps ?? [])].map(upgradeStep);
  const isSkipped = (at: number): boolean =>
    record.endedAt === null && at >= plan.steps.length && all[at]?.kind === 'former-step';
  return {
    ...record,
    plan: { ...plan, steps: all.slice(0, plan.steps.length) },
    steps: record.steps.map((progress, at) =>
      isSkipped(at) && progress.status !== 'done' ? { ...progress, status: 'failed', message } : progress,
    ),
    ...(stop !== undefined && { stop: stop && { ...stop, steps: all.slice(plan.steps.length) } }),
  };
}

function upgradeStep(step: Step | CensusStep): Step {
  if (step.kind !== 'rebalance' && step.kind !== 'record-files' && step.kind !== 'verify-files')
    return step as Step;
  const { server, volume, volumeId } = step;
  if (step.kind === 'rebalance') return { kind: 'former-rebalance', server, volume, volumeId };
  const description =
    step.kind === 'record-files'
      ? `turn on the changelog of ${volume}, and list its files`
      : `${'isSkipped' in step ? '' : `verify the names in ${volume}, and `}restore the changelog setting of ${volume}`;
  return { kind: 'former-step', server, volume, volumeId, description };
}

function withEnd(record: PlanRecord): PlanRecord {
  const { plan, status, steps, startedAt } = record;
  const isLeft = plan.steps.some(({ kind }, at) => moving.includes(kind) && steps[at]?.status !== 'done');
  if (record.endedAt !== null || status === 'stopping' || !isLeft) return record;
  const at = startedAt ?? plan.writtenAt;
  if (steps.every(({ attempts }) => attempts === 0))
    return { ...record, status: status === 'proposed' ? 'cancelled' : 'failed', endedAt: at, message };
  const stops = plan.steps.flatMap((_, index) => stopOf(record, index) ?? []).reverse();
  return {
    ...record,
    status: 'stopping',
    message,
    stop: { steps: stops, ends: 'failed', beganAt: at },
    steps: [...steps, ...stops.map(() => untouched)],
  };
}

/** The step that ends or undoes what the one at `index` has begun; null if nothing is left of that. */
function stopOf({ plan, steps }: PlanRecord, index: number): Step | null {
  const [step, progress = untouched] = [plan.steps[index], steps[index]];
  if (step === undefined || progress.attempts === 0) return null;
  const isLater = (isWanted: (later: Step) => boolean): boolean =>
    plan.steps.some((later, at) => at > index && steps[at]?.status === 'done' && isWanted(later));
  switch (step.kind) {
    case 'fix-layout':
    case 'rebalance': {
      const { server, volume, volumeId } = step;
      const sparedTaskId = progress.taskIdBefore ?? null;
      return progress.status === 'done'
        ? null
        : { kind: 'rebalance-stop', server, volume, volumeId, sparedTaskId };
    }
    case 'remove-brick-start':
      return isLater((later) => later.kind === 'remove-brick-commit' && isSameJson(later.bricks, step.bricks))
        ? null
        : { ...step, kind: 'remove-brick-stop' };
    case 'set-option': {
      const restored = { ...step, value: '10%' };
      const isLowered = step.option === 'cluster.min-free-disk' && step.value === '1%';
      return isLowered && !isLater((later) => isSameJson(later, restored)) ? restored : null;
    }
    default:
      return null;
  }
}
