// Findings about plans: the last plan of a volume failed recently, a plan is stuck, a freeze blocks all plans, or too many proposals wait.
import { atTime, dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Finding, FindingCode } from '../../../../shared/model/findings/finding.ts';
import { includesBrick } from '../../../../shared/model/plan/brick-name.ts';
import { isUnderWay, type PlanRecord, type StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { Step, StepOf } from '../../../../shared/model/plan/step.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import { brickSpec, type Cluster, serverNamed } from '../../cluster/cluster.ts';
import type { GrowthConclusion } from '../../cluster/conclusion.ts';
import { openPlansFor, plansFor } from '../../cluster/plan-index.ts';
import type { State } from '../../cluster/state.ts';
import { isHeldUp } from '../../execution/concurrent-plans.ts';
import { stuckSince } from '../../execution/heal-progress.ts';
import { mayRunUntil, progressNow } from '../../execution/latest-possible-end.ts';
import { whyPaused } from '../../execution/pause-plan.ts';
import { whyAwaitsUpgrade } from '../../execution/release-hold.ts';
import { whyNotCopied } from '../../execution/rules/session-rules.ts';
import { stepAsOrdered } from '../../execution/step-as-ordered.ts';
import { ruleOf } from '../../execution/step-rules.ts';
import { describeFreeze } from '../../gates/pool-gates.ts';
import { askedProposals, mostAskedProposals, runningPlans } from '../../plans/stored-plans.ts';
import { makeFinding } from '../make-finding.ts';

export function planFindings(
  state: State,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
): Finding[] {
  const findings = cluster.volumes.flatMap(({ volume }) =>
    findFailed(state, volume, cluster.now, conclusions),
  );
  findings.push(...runningPlans(state).flatMap((record) => findStuck(state, cluster, record) ?? []));
  if (state.intent.isFrozen)
    findings.push(makeFinding('changes-frozen', 'cluster', describeFreeze(state.intent)));
  const open = askedProposals(state);
  if (open.length >= mostAskedProposals) {
    const sentence = `${open.length} proposals are pending approval, which is the maximum: approve or cancel some first`;
    findings.push(makeFinding('limit-hit', 'proposals', sentence, { as: 'proposals' }));
  }
  return findings;
}

/** A server creates a directory in milliseconds, but the plan waits a quarter of an hour for the result. */
const directoryLimitMs = minuteMs;

function findStuck(state: State, cluster: Cluster, record: PlanRecord): Finding | null {
  const { plan, status, steps } = record;
  const index = steps.findIndex((each) => each.status !== 'done');
  const [step, progress] = [plan.steps[index], steps[index]];
  if (status !== 'running' || (whyPaused(state, record) ?? whyAwaitsUpgrade(cluster, record)) !== null)
    return null;
  // The directory of a brick belongs to the volume of a later step.
  const volume = plan.steps.slice(index).find((each) => 'volume' in each)?.volume;
  if (step === undefined || progress === undefined || volume === undefined) return null;
  const stuck =
    step.kind === 'make-brick-directory'
      ? whyNoDirectory(state, cluster, step, progress)
      : whyEndless(cluster, stepAsOrdered(step, progress, record, state, cluster), progress);
  return (
    stuck &&
    makeFinding('plan-stuck', volume, `${plan.id} is stuck: ${stuck.why}`, {
      as: stuck.as,
      PLAN: plan.id,
      SERVER: step.server,
    })
  );
}

/** `as` is the case of `plan-stuck`. */
type Stuck = { readonly why: string; readonly as?: string } | null;

/** A heal, and a step that needs an operator, have no time limit. */
function whyEndless(cluster: Cluster, step: Step, progress: StepProgress): Stuck {
  if (!('volume' in step)) return null;
  if (step.kind === 'remove-brick-commit' && whyNotCopied(step, cluster) !== null) return null;
  const awaited =
    (progress.status === 'waiting' || step.kind === 'heal') &&
    ruleOf(step).awaitsOperator?.(step, cluster, progress);
  if (awaited) return { why: awaited };
  const since = stuckSince(step, cluster, progress);
  if (since === null) return null;
  const why = `the heal of ${step.volume} has made no progress since ${atTime(since)}. For the errors, see /var/log/glusterfs/glustershd.log on its servers`;
  return { why, as: 'heal' };
}

/** Nothing else notices hanging writes on a slot without bricks. */
function whyNoDirectory(
  state: State,
  cluster: Cluster,
  { server, path }: StepOf<'make-brick-directory'>,
  progress: StepProgress,
): Stuck {
  const { now } = cluster;
  const { firstOrderedAt = now } = progressNow(progress, state, now);
  const isLate = now - firstOrderedAt >= directoryLimitMs && mayRunUntil(state, [progress], now) !== null;
  if (!isLate || serverNamed(cluster, server)?.isFresh !== true) return null;
  return {
    why: `${server} has not created ${path}, which was ordered at ${atTime(firstOrderedAt)}`,
    as: 'directory',
  };
}

/** It ends when a later plan succeeds, when an expansion without effect is no longer needed, or after a day. */
function findFailed(
  state: State,
  volume: Volume,
  now: number,
  conclusions: readonly GrowthConclusion[],
): Finding[] {
  const last = lastFinished(plansFor(state, volume));
  if (last?.status !== 'failed' || now - (last.endedAt ?? 0) > dayMs) return [];
  const hasRoom = conclusions.some(
    ({ decision }) => decision.volume === volume.name && decision.kind === 'nothing-to-do',
  );
  if (hasRoom && isWithoutEffect(last, volume)) return [];
  const sentence = `${last.plan.id} failed: ${last.message ?? 'unknown reason'}`;
  const as = hasUnsearchedBricks(last, volume) ? 'after-removal' : undefined;
  return [makeFinding('plan-failed', volume.name, sentence, { as, PLAN: last.plan.id })];
}

function lastFinished(records: readonly PlanRecord[]): PlanRecord | undefined {
  return records
    .filter(({ status }) => status === 'done' || status === 'failed')
    .sort((a, b) => (b.endedAt ?? 0) - (a.endedAt ?? 0))[0];
}

/** Whether the policy has started the plan to add bricks, and `volume` has none of them. */
function isWithoutEffect({ plan, approvedBy }: PlanRecord, volume: Volume): boolean {
  const bricks = plan.steps.flatMap((step) => (step.kind === 'add-brick' ? step.bricks : []));
  return (
    approvedBy === 'policy' &&
    bricks.length > 0 &&
    !bricks.some((brick) => includesBrick(volume.bricks, brick))
  );
}

/** Whether bricks have left `volume`, also by an operator's command, without a successful search for files afterwards. */
function hasUnsearchedBricks({ plan, steps }: PlanRecord, volume: Volume): boolean {
  return plan.steps.some((step, index) => {
    if (step.kind !== 'check-emptied' || step.volumeId !== volume.id || steps[index]?.status === 'done')
      return false;
    const removal = plan.steps.slice(0, index).findLast((each) => each.kind === 'remove-brick-start');
    return removal?.bricks.every((old) => !includesBrick(volume.bricks, old));
  });
}

/** Whether a plan is changing the volume. That plan monitors what would otherwise be the finding `code`. */
export function isBeingChanged(state: State, volume: Volume, code: FindingCode): boolean {
  return plansHiding(state, volume, code).length > 0;
}

/** A repair never hides its own finding, whose end it waits for, and none after its last step. */
function plansHiding(state: State, volume: Volume, code: FindingCode): PlanRecord[] {
  return openPlansFor(state, volume).filter(
    ({ status, plan: { goal }, steps }) =>
      isUnderWay(status) &&
      (goal.kind !== 'repair' || (goal.code !== code && steps.at(-1)?.status !== 'done')),
  );
}

/** The same, unless the plan is paused or waits longer than is normal. It may be waiting for the remedy of such a finding. */
export function hasAdvancingPlan(state: State, cluster: Cluster, volume: Volume, code: FindingCode): boolean {
  const { now } = cluster;
  return plansHiding(state, volume, code).some((record) => {
    const { status, steps } = record;
    if (findStuck(state, cluster, record) !== null) return false;
    if (status === 'stopping' || mayRunUntil(state, steps, now) !== null) return true;
    return whyPaused(state, record) === null && !steps.some((progress) => isHeldUp(progress, now));
  });
}

/** By then, a plan has requested its heal at least three times. */
const healBeginsMs = 5 * minuteMs;

/** The bricks of the volume whose heal a running plan is about to begin, or has just begun. */
export function newlyHealing(state: State, volume: Volume, now: number): string[] {
  return openPlansFor(state, volume).flatMap(({ status, plan, steps }) => {
    const at = steps.findIndex((progress) => progress.status !== 'done');
    const step = plan.steps[at];
    const isNew = Math.abs(now - (steps[at]?.firstOrderedAt ?? now)) < healBeginsMs;
    return status === 'running' && step?.kind === 'heal' && isNew ? brickSpec(step.brick) : [];
  });
}
