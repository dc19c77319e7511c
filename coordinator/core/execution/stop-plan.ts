// Finds work of a plan that does not end automatically, and the steps that stop it. A removal that is neither committed nor stopped keeps
// new files off its bricks forever, and a rebalance blocks every other change of its volume.

import { present } from '../../../shared/lib/assert.ts';
import type { PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { changesSeenAt } from '../cluster/server-clock.ts';
import type { State } from '../cluster/state.ts';
import { listNames } from '../cluster/wording.ts';
import { untouchedStep } from '../plans/propose-plan.ts';
import { onThisClock } from './latest-possible-end.ts';
import type { Transition } from './step-rule.ts';
import { ruleOf } from './step-rules.ts';

/** The steps that stop the unfinished work of `record`, the latest first: moves end before their subvolume loses its mark. */
export function stepsToStop({ plan, steps }: PlanRecord): Step[] {
  const done = plan.steps.filter((_, index) => steps[index]?.status === 'done');
  const stops = plan.steps.flatMap((step, index) => {
    const progress = steps[index] ?? untouchedStep;
    return progress.attempts === 0 ? [] : (ruleOf(step).stop?.(step, progress, done, plan) ?? []);
  });
  return stops.reverse();
}

/** How a plan that is being stopped will end, why, and since when it is being stopped (ms since 1970). */
interface Stop {
  readonly ends: 'cancelled' | 'failed';
  readonly message: string;
  readonly beganAt: number;
}

export function beginStop(record: PlanRecord, steps: Step[], { ends, message, beganAt }: Stop): PlanRecord {
  return {
    ...record,
    status: 'stopping',
    message,
    stop: { steps, ends, beganAt },
    steps: [...record.steps, ...steps.map(() => ({ ...untouchedStep }))],
  };
}

/** The record of a plan that will fail because `step`, one of those that stop it, has failed. The others are still carried out. */
export function withFailedStop(record: PlanRecord, step: Step, sentence: string): PlanRecord {
  const stop = present(record.stop, 'the steps that stop the plan');
  const what =
    step.kind === 'set-option' ? `${step.option} could not be restored` : 'it could not be stopped';
  return { ...record, message: `${record.message}; ${what}: ${sentence}`, stop: { ...stop, ends: 'failed' } };
}

/** The record with the time since when none of the plan's own steps is running; the same object if already noted. */
export function withQuiet(record: PlanRecord, now: number): PlanRecord {
  const { stop } = record;
  return stop == null || stop.quietAt !== undefined ? record : { ...record, stop: { ...stop, quietAt: now } };
}

/**
 * Waits for reports that show what the plan has begun. Older ones may lack a removal that was just started, or miss a commit that failed on
 * some servers. Returns null if all online servers have sent such reports.
 */
export function waitForNews(
  state: State,
  cluster: Cluster,
  { stop }: PlanRecord,
  { step, progress }: { step: Step; progress: StepProgress },
): Transition | null {
  if (stop?.quietAt === undefined || progress.attempts > 0) return null;
  const quietAt = onThisClock(stop.quietAt, state, cluster.now);
  const old = ruleOf(step)
    .witnesses(step, cluster)
    .filter(({ isFresh, state }) => isFresh && changesSeenAt(state) <= quietAt);
  if (old.length === 0) return null;
  const message = `waiting for new reports of ${listNames(old)}, which show what was started`;
  return { kind: 'wait', message, until: null };
}
