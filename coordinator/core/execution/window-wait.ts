// Whether a step waits for a maintenance window: the same answer for a running plan and for its approval.
import { atTime } from '../../../shared/lib/time.ts';
import type { Goal } from '../../../shared/model/plan/goal.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import { balanceWindowOf } from '../../../shared/model/policy/policy.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { windowOpensAt } from './long-work-window.ts';
import { waitsForWindow } from './step-rules.ts';

/** The window that `step` of a plan for `goal` waits for at `now`; null if it may begin. Times are in ms since 1970. */
export function windowWaitOf(
  state: State,
  step: Step,
  goal: Goal | undefined,
  now: number,
): { readonly until: number; readonly sentence: string } | null {
  if (!waitsForWindow(step) || !('volume' in step)) return null;
  const { volume } = step;
  const policy = policyOf(state, volume);
  const isOfRebalance = step.kind === 'rebalance' || (goal?.kind === 'rebalance' && !goal.isLayoutOnly);
  const until = windowOpensAt(state, volume, isOfRebalance ? balanceWindowOf(policy) : policy.window, now);
  return until === null
    ? null
    : { until, sentence: `the maintenance window of ${volume}, which opens at ${atTime(until)}` };
}
