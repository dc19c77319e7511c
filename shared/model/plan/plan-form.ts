// Validates the content of a plan beyond its type: at least one step, normalised paths, valid sizes. Reasons and candidates are skipped,
// because they are only informational and by far the longest part.
import { Type } from 'typebox';
import { Compile } from '../compile.ts';
import { Goal } from './goal.ts';
import { Plan, Space } from './plan.ts';

const form = Compile(Type.Object({ goal: Goal, steps: Plan.properties.steps, before: Space, after: Space }));

/** Whether goal, steps and space of `plan` fit their schemas. */
export function hasPlanForm(plan: Plan): boolean {
  return form.Check(plan);
}
