// Which plans may be carried out at the same time. A pool makes one change at a time, but GlusterFS may move or heal the files of a volume for
// days, and meanwhile another volume can run out of space or lose a brick. So a plan that only waits for such work, for an operator or for an
// obstacle to end, holds back no plans of other volumes.
//
// A retirement moves the bricks of many volumes one after the other, so it does not hold back the expansion of its own volumes either: it
// waits for that before it changes the volume again. Only a volume with a subvolume that it has marked as leaving has to wait for it.

import { minuteMs } from '../../../shared/lib/time.ts';
import { concerns, volumeOf } from '../../../shared/model/plan/goal.ts';
import { type PlanRecord, type StepProgress, stepsOf } from '../../../shared/model/plan/plan.ts';
import { hasOwnLane, isRearranging, isSetting, type Step } from '../../../shared/model/plan/step.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import type { PoolQuestion } from '../gates/pool-gates.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { whyPortsClosed } from '../reach/port-gate.ts';
import { mayRunUntil } from './latest-possible-end.ts';
import { whyAwaitsUpgrade } from './release-hold.ts';
import { ruleOf } from './step-rules.ts';

/** A plan that cannot order its next step keeps its turn for this long, because most obstacles end with the next report. */
const keepsTurnMs = minuteMs;

/** The same for a step that is refused, which takes about half a minute. Most locks of glusterd concern only one volume. */
const refusalsPerTurn = 6;

/**
 * What operators have set for the cluster, and the plans that prevent a change of `volume`; null stands for a change that concerns no
 * existing volume. If left out, every plan in progress prevents the change. `isForSpace` is set for an expansion or a rebalance.
 */
export function ongoing(
  state: State,
  cluster: Cluster,
  volume?: ClusterVolume | null,
  isForSpace = false,
): Required<Pick<PoolQuestion, 'running' | 'intent'>> {
  const isInTheWay = (record: PlanRecord): boolean => {
    if (onlyAwaitsEnd(record) || (isForSpace && emptiesTrash(record))) return false;
    if (volume === undefined || isChangingPool(state, cluster, record)) return true;
    if (volume === null) return isRetirement(record);
    const { id } = volume.volume;
    if (!isRetirement(record)) return concerns(record.plan.goal, id);
    return isForSpace ? isRemovingFrom(record, id) : hasWorkOn(record, id);
  };
  return { running: runningPlans(state).filter(isInTheWay), intent: state.intent };
}

/** Whether the plan in progress changes the pool, or may do so at any moment. A paused one does so only while its last order may run. */
export function isChangingPool(state: State, cluster: Cluster, record: PlanRecord): boolean {
  const { plan, status, steps } = record;
  if (runsBeside(record) || emptiesTrash(record)) return false;
  const isOfPool = volumeOf(plan.goal) === null && !isRetirement(record) && plan.goal.kind !== 'repair';
  if (isOrderOut(state, record, cluster.now)) return true;
  // Other pools go on.
  if (whyAwaitsUpgrade(cluster, record) !== null) return false;
  if (isOfPool) return true;
  if (status === 'stopping') return isRetirement(record) || !isStopHeldUp(record, cluster.now);
  if (status === 'paused') return false;
  const at = steps.findIndex((progress) => progress.status !== 'done');
  const step = stepsOf(record)[at];
  const progress = steps[at];
  if (step === undefined || progress === undefined) return !onlyAwaitsEnd(record);
  // The work on the directories can take hours.
  if (step.kind === 'add-brick' && ruleOf(step).observe(step, cluster, progress).kind === 'running')
    return false;
  // Half-added bricks stay until an operator has repaired them.
  const isHalfAdded = step.kind === 'add-brick' && whyHalfAdded(cluster.servers, step.volumeId) !== null;
  if (progress.status === 'ordered' && !isHalfAdded) return ruleOf(step).outcomeDone !== 'starts';
  if (isHeldUp(progress, cluster.now)) return false;
  const awaited = ruleOf(step).awaitsOperator?.(step, cluster, progress) ?? whyPortsClosed(step, cluster);
  return awaited === null && ruleOf(step).window === undefined && whyAfterOthers(state, record, at) === null;
}

/** A stop can wait half an hour for an offline server, and minutes for a lock. */
function isStopHeldUp({ plan, steps }: PlanRecord, now: number): boolean {
  const current = steps
    .slice(plan.steps.length)
    .find(({ status }) => status !== 'done' && status !== 'failed');
  return current?.status === 'waiting' && isHeldUp(current, now);
}

/** Whether the step has waited, or was refused, for longer than is normal. */
export function isHeldUp({ status, stalled, refusals = 0 }: StepProgress, now: number): boolean {
  return (
    now - (stalled?.since ?? now) >= keepsTurnMs || (status === 'waiting' && refusals >= refusalsPerTurn)
  );
}

/** Whether the plan is a repair that has done its steps. Its finding can take an hour to end, so it holds back no other plan. */
export function onlyAwaitsEnd({ plan, steps }: PlanRecord): boolean {
  return plan.goal.kind === 'repair' && steps.every(({ status }) => status === 'done');
}

/** That can take hours, so it gives way to other plans (orders-to-send.ts). */
export function emptiesTrash({ plan }: PlanRecord): boolean {
  return plan.steps[0]?.kind === 'empty-trash';
}

export function isRetirement({ plan }: PlanRecord): boolean {
  return plan.goal.kind === 'retire';
}

/**
 * Why the step at `index` of a retirement must wait for another plan, in one sentence; null if it need not. The server leaves the pool only
 * when no other plan is in progress.
 */
export function whyAfterOthers(state: State, record: PlanRecord, index: number): string | null {
  const step = isRetirement(record) ? changeAt(stepsOf(record), index) : undefined;
  if (step === undefined || !isRearranging(step)) return null;
  const other = runningPlans(state).find(
    ({ plan }) =>
      plan.id !== record.plan.id && (!('volumeId' in step) || concerns(plan.goal, step.volumeId ?? '')),
  );
  return other === undefined ? null : `waiting for the end of ${other.plan.id}`;
}

/** The step at `index`, or the task that it prepares: they begin together. */
function changeAt(steps: readonly Step[], index: number): Step | undefined {
  const next = steps.slice(index).find((step) => !isSetting(step));
  return next?.kind === 'remove-brick-start' || next?.kind === 'fix-layout' ? next : steps[index];
}

function isRemovingFrom({ plan, steps }: PlanRecord, volumeId: string): boolean {
  const last = plan.steps.findLast(
    ({ kind }, at) =>
      (kind === 'remove-brick-start' && (steps[at]?.attempts ?? 0) > 0) ||
      (kind === 'remove-brick-commit' && steps[at]?.status === 'done'),
  );
  return last?.kind === 'remove-brick-start' && last.volumeId === volumeId;
}

function hasWorkOn(record: PlanRecord, volumeId: string): boolean {
  return stepsOf(record).some(
    (step, index) =>
      'volumeId' in step && step.volumeId === volumeId && record.steps[index]?.status !== 'done',
  );
}

/**
 * The plans in progress in the order of their turns. Each may continue if none before it is changing the pool. A plan may be stuck on the
 * fault that a repair ends, so such repairs wait only for orders that are out, and the newest one is first.
 */
export function plansInTurn(state: State, cluster: Cluster): PlanRecord[] {
  const rankOf = (record: PlanRecord): number => {
    if (runsBeside(record)) return -1;
    if (isOrderOut(state, record, cluster.now)) return 0;
    if (passesPlans(record)) return 1;
    if (!isChangingPool(state, cluster, record)) return 4;
    return record.status === 'stopping' ? 2 : 3;
  };
  return runningPlans(state)
    .map((record, at) => ({ record, rank: rankOf(record), place: passesPlans(record) ? -at : at }))
    .sort((a, b) => a.rank - b.rank || a.place - b.place)
    .map(({ record }) => record);
}

/** The extension of a thin pool does not even wait for an order. */
function runsBeside(record: PlanRecord): boolean {
  return passesPlans(record) && record.plan.steps.every(hasOwnLane);
}

function passesPlans({ plan: { goal } }: PlanRecord): boolean {
  return goal.kind === 'repair' && goal.passesPlans;
}

function isOrderOut(state: State, { steps }: PlanRecord, now: number): boolean {
  return mayRunUntil(state, steps, now) !== null;
}
