// Law 17: before every attempt, a destructive step must put no more at stake than its plan has shown, and a policy accepts no loss.
import type { StepKind } from '../../../shared/model/plan/step.ts';
import { freshReportMs } from '../cluster/state.ts';
import { describeDifference, differencesFrom } from '../plans/risks/find-stakes.ts';
import { harmTable } from '../plans/risks/harm-table.ts';
import type { ObservedStep } from './observed-step.ts';
import type { Transition } from './step-rule.ts';

/** Null if the step may be ordered. */
export function recheckStakes<K extends StepKind>(seen: ObservedStep<K>): Transition | null {
  const { state, cluster, plan, step, progress, now, isUnattended } = seen;
  const { destroys } = harmTable[step.kind as K];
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
