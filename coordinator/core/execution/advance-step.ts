// Decides what to do about a plan's current step, from the reports, the outcome of its order and the obstacles. A sent order alone proves
// nothing.

import { atTime } from '../../../shared/lib/time.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import { isDoneWithoutVolume, type Step, type StepKind } from '../../../shared/model/plan/step.ts';
import { type Cluster, serverNamed, volumeById } from '../cluster/cluster.ts';
import { freshReportMs, type State } from '../cluster/state.ts';
import { listsWholePool } from '../cluster/unknown-volumes.ts';
import { policyOf } from '../plans/policy-of.ts';
import { whyNotConsented } from '../plans/risks/access-risks.ts';
import { describeDifference, differencesFrom } from '../plans/risks/find-stakes.ts';
import { harmOf } from '../plans/risks/harm-table.ts';
import { assessSteps } from '../plans/risks/step-hazards.ts';
import { whyPortsClosed, whyPortsUnchecked } from '../reach/port-gate.ts';
import { whyPoolStarting } from '../reach/starting-pool.ts';
import { afterOrder, sentenceOf } from './after-order.ts';
import { withEarlyLayout } from './early-layout.ts';
import { mayRunUntil, onThisClock } from './latest-possible-end.ts';
import { windowOpensAt } from './long-work-window.ts';
import type { ObservedStep, StepInput } from './observed-step.ts';
import { awaitLocks } from './protect-clients.ts';
import { whyCheckFails } from './repeat-checks.ts';
import { afterFailure, longestRestMs } from './retry-and-timeout.ts';
import { ticketOf } from './step-progress.ts';
import { failed, type StepObservation, type Transition } from './step-rule.ts';
import { ruleOf } from './step-rules.ts';

/** The transition of a step that was not done at the last look. */
export function nextTransition<K extends StepKind>(
  input: StepInput<K> & { readonly step: Step },
): Transition {
  const { cluster, step, progress } = input;
  const rule = ruleOf<K>(step);
  const observed =
    observeDeleted(step, cluster) ?? withEarlyLayout(rule.observe(step, cluster, progress), input);
  const seen = { ...input, rule, observed };
  const transition: Transition =
    progress.followUps === undefined ? transitionOf(seen) : { kind: 'done', message: null };
  if (transition.kind === 'done') return nextFollowUp(seen) ?? transition;
  return transition.kind === 'order' && ticketOf(cluster, step.server) === undefined
    ? { kind: 'wait', message: `waiting: mortar-privileged on ${step.server} does not respond`, until: null }
    : transition;
}

function transitionOf<K extends StepKind>(seen: ObservedStep<K>): Transition {
  const { state, cluster, step, progress, observed, now } = seen;
  if (progress.status === 'ordered') {
    const next = afterOrder(seen);
    if (next.kind === 'again') return beforeOrder(seen);
    if (next.kind !== 'order' || !seen.rule.resumesWork) return next;
    const [why] = assessSteps([step], { state, cluster, isOrdering: true }).refusals();
    return why === undefined ? next : { kind: 'wait', message: `waiting: ${why}`, until: null };
  }
  if (observed.kind === 'shown') return { kind: 'done', message: observed.note };
  if (observed.kind === 'failed') return afterFailure(observed, progress, now);
  return beforeOrder(seen);
}

/** The transition of a plan that is held: nothing is ordered, and no wait times out. */
export function whilePaused(transition: Transition, hold: string): Transition {
  const isEndless = transition.kind === 'wait' && transition.until === null;
  return isEndless || transition.kind === 'order' || transition.kind === 'retry'
    ? { kind: 'wait', message: `on hold: ${hold}`, until: null }
    : transition;
}

/**
 * What follows if the volume of the step was deleted: no work is left to stop, and nothing else can be done. Null if the volume may still
 * exist, because a server that knows it may be offline.
 */
function observeDeleted(step: Step, cluster: Cluster): StepObservation | null {
  if (!('volumeId' in step) || step.volumeId === null) return null;
  if (!listsWholePool(cluster, step.server) || volumeById(cluster, step.volumeId) !== undefined) return null;
  const sentence = `${step.volume} was deleted`;
  return isDoneWithoutVolume(step) ? { kind: 'shown', note: sentence } : failed(sentence);
}

function beforeOrder<K extends StepKind>(seen: ObservedStep<K>): Transition {
  const { state, cluster, plan, rule, step, progress, observed, now } = seen;
  const { status, retryAt } = progress;
  if (status !== 'ordered' && retryAt !== null && now < retryAt && retryAt <= now + longestRestMs) {
    return { kind: 'wait', message: progress.message, until: retryAt };
  }
  // An order that Gluster was too busy to accept is repeated, even if Gluster may have started the work automatically.
  const isUnheard = rule.repeatAfterMs !== undefined && status === 'waiting' && retryAt !== null;
  if (observed.kind === 'running' && !isUnheard) return { kind: 'watch', message: observed.sentence };
  if (observed.kind !== 'absent' && observed.kind !== 'running') {
    return { kind: 'wait', message: `waiting: ${sentenceOf(observed)}`, until: null };
  }
  const abandoned = rule.whyAbandoned?.(step, cluster, state) ?? null;
  if (abandoned !== null) return { kind: 'fail', sentence: abandoned };
  const awaited = rule.awaitsOperator?.(step, cluster, progress) ?? whyPortsClosed(step, cluster);
  if (awaited !== null) return { kind: 'watch', message: `waiting: ${awaited}` };
  const why = whyNotOrdered(seen);
  if (why !== null) return { kind: 'wait', message: `waiting: ${why}`, until: null };
  // A plan that waited instead would hold back the change that corrects the access list.
  const unconsented = whyNotConsented([step], cluster, state, plan?.goal);
  if (unconsented !== null && plan?.goal.kind !== 'create-volume')
    return { kind: 'fail', sentence: unconsented };
  const worse = recheckStakes(seen);
  if (worse !== null) return worse;
  // An interrupted restart may have left glusterd stopped.
  const isResumed = step.kind === 'restart-glusterd' && seen.progress.attempts > 0;
  const locked = status === 'waiting' && !isResumed ? awaitLocks(step, plan, cluster) : null;
  return locked ?? waitForPorts(seen) ?? windowWaitOf(state, step, plan, now) ?? { kind: 'order' };
}

/** An order that is repeated may be running already, so no port is held for another check. */
function waitForPorts<K extends StepKind>({
  state,
  cluster,
  plan,
  step,
  progress,
}: ObservedStep<K>): Transition | null {
  const record = plan && progress.status === 'waiting' ? state.plans.get(plan.id) : undefined;
  const why = record === undefined ? null : whyPortsUnchecked(step, record, cluster);
  return why === null ? null : { kind: 'wait', message: `waiting: ${why}`, until: null };
}

/** Asks what the approval has asked, which can be days old: hazards, gates and checks. */
function whyNotOrdered<K extends StepKind>({
  state,
  cluster,
  plan,
  rule,
  step,
  progress,
  isUnattended,
}: ObservedStep<K>): string | null {
  if (serverNamed(cluster, step.server)?.isFresh !== true) return `${step.server} is offline`;
  const hazards = assessSteps([step], { state, cluster, isOrdering: true });
  return (
    hazards.refusals()[0] ??
    rule.whyNotYet(step, cluster, progress) ??
    whyPoolStarting(step, cluster, isUnattended) ??
    hazards.waits()[0] ??
    (plan === undefined ? null : whyCheckFails(step, plan, cluster, state))
  );
}

/**
 * Makes long work wait for the maintenance window of its volume; null if it may begin. In an emergency it does not wait, because new bricks
 * are useless until the layout includes them.
 */
export function windowWaitOf(
  state: State,
  step: Step,
  plan: Plan | undefined,
  now: number,
): (Transition & { kind: 'wait' }) | null {
  if (!('volume' in step)) return null;
  const { volume } = step;
  const window = ruleOf(step).window?.(step, policyOf(state, volume), plan) ?? null;
  const until = windowOpensAt(state, volume, window, now);
  if (until === null) return null;
  const message = `waiting for the maintenance window of ${volume}, which opens at ${atTime(until)}`;
  return { kind: 'wait', message, until };
}

/** A side effect that remains after this many orders needs an operator. */
const mostFollowUps = 2;
/** Time for a lock of glusterd to end, and for the reports to show the repair. */
const pauseMs = 10_000;

/**
 * Repairs a side effect of a step whose own effect was seen. From then on the step cannot fail, whatever the orders and reports say. The
 * next order, or the wait for it; null if the step is done.
 */
function nextFollowUp<K extends StepKind>(seen: ObservedStep<K>): Transition | null {
  const { state, cluster, rule, step, progress, now } = seen;
  const isOnline =
    serverNamed(cluster, step.server)?.isFresh === true && ticketOf(cluster, step.server) !== undefined;
  const followUp = rule.followUp?.(step);
  const order: Transition | null = followUp && isOnline ? { kind: 'order', followUp } : null;
  if (progress.followUps === undefined) return order;

  const openUntil = mayRunUntil(state, [progress], now);
  if (openUntil !== null) return { kind: 'wait', message: null, until: openUntil };
  if (order === null || progress.followUps >= mostFollowUps) return null;
  const outcome = state.outcomes.get(progress.orderId ?? '');
  if (outcome === undefined) return order;
  const until = onThisClock(outcome.endedAt, state, now) + pauseMs;
  return now < until ? { kind: 'wait', message: outcome.message, until } : order;
}

/**
 * Law 17: before every attempt, a destructive step must put no more at stake than its plan has shown, and a policy accepts no loss. Null if
 * the step may be ordered.
 */
function recheckStakes<K extends StepKind>(seen: ObservedStep<K>): Transition | null {
  const { state, cluster, plan, step, progress, now, isUnattended } = seen;
  const { destroys } = harmOf<K>(step);
  if (plan === undefined || destroys === null) return null;
  const stakes = destroys.stakes(step, { cluster, state, steps: plan.steps, pending: [] });
  const differences = differencesFrom(plan, stakes);
  // Under a writer, the reports of the remaining bricks can disagree until the next ones arrive.
  const certain = differences.find(({ loss }) => loss?.code !== 'heal-incomplete');
  const difference = certain ?? differences[0];
  if (difference !== undefined) {
    const isSettled = certain !== undefined || now - (progress.stalled?.since ?? now) >= freshReportMs;
    return isSettled
      ? { kind: 'fail', sentence: describeDifference(difference) }
      : { kind: 'wait', message: `waiting: ${difference.sentence}`, until: null };
  }
  const [loss] = isUnattended ? stakes.flatMap(({ losses }) => losses) : [];
  return loss === undefined
    ? null
    : { kind: 'fail', sentence: `only an operator can accept this loss: ${loss.sentence}` };
}
