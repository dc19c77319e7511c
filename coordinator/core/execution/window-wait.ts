// Whether a step waits for a maintenance window: the same answer for a running plan and for its approval.
import { atTime } from '../../../shared/lib/time.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { windowOpensAt } from './long-work-window.ts';
import { ruleOf } from './step-rules.ts';

/** The window that `step` of `plan` waits for at `now`; null if it may begin. Times are in ms since 1970. */
export function windowWaitOf(
  state: State,
  step: Step,
  plan: Plan | undefined,
  now: number,
): { readonly until: number; readonly sentence: string } | null {
  if (!('volume' in step)) return null;
  const { volume } = step;
  const window = ruleOf(step).window?.(step, policyOf(state, volume), plan) ?? null;
  const until = windowOpensAt(state, volume, window, now);
  return until === null
    ? null
    : { until, sentence: `the maintenance window of ${volume}, which opens at ${atTime(until)}` };
}
