// Runs one step: check, act, check again. The result is the state found at the end, not the exit code of a command. A failed command whose
// effect exists counts as done, and a successful one without effect does not.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError, errorCodeOf } from '../../../shared/lib/errors.ts';
import type { OutcomeKind } from '../../../shared/model/plan/order.ts';
import type { Step, StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import type { Applied, Verb } from '../work/verb.ts';
import { type VerbEdges, verbs } from './table.ts';

export interface StepResult {
  kind: OutcomeKind;
  message: string;
}

/** Whether the effect of `step` exists now. Throws MortarError if that is unknown. */
export function isStepDone(step: Step, edges: VerbEdges): Promise<boolean> {
  return verbOf(step).isDone(step, edges);
}

/** Creates the effect of `step` unless it exists. Only throws for bugs. */
export async function runStep(step: Step, edges: VerbEdges): Promise<StepResult> {
  const verb = verbOf(step);
  let applied: Applied;
  try {
    if (await verb.isDone(step, edges)) return { kind: 'done', message: 'already done' };
    applied = await verb.apply(step, edges);
  } catch (error) {
    if (error instanceof AssertionError) throw error;
    if (errorCodeOf(error) === 'order-refused') return { kind: 'refused', message: describeError(error) };
    // Nothing was changed, so a retry is safe. The usual cause is a glusterd that is starting.
    return { kind: 'busy', message: `not tried: ${describeError(error)}` };
  }
  if (applied.kind === 'refused') return { kind: 'refused', message: applied.message };
  if (applied.kind === 'begun') return { kind: 'done', message: applied.message };
  let isDoneNow: boolean;
  try {
    isDoneNow = await verb.isDone(step, edges);
  } catch (error) {
    if (error instanceof AssertionError) throw error;
    return {
      kind: 'unknown',
      message: `${applied.message}; could not look afterwards: ${describeError(error)}`,
    };
  }
  if (isDoneNow && applied.kind === 'unknown') {
    // If a commit failed on some servers, its effect may exist here only. The reports of all servers show the result.
    return { kind: 'unknown', message: `${applied.message}; the effect is there on this server` };
  }
  if (isDoneNow) return { kind: 'done', message: applied.message };
  if (applied.kind === 'applied') {
    return { kind: 'unknown', message: `${applied.message}, but the effect is not visible` };
  }
  return { kind: applied.kind, message: applied.message };
}

function verbOf<K extends StepKind>(step: StepOf<K>): Verb<K, VerbEdges> {
  return verbs[step.kind as K];
}
