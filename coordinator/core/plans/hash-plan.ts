// Hashes the part of a plan that an operator approves: its goal, its steps and the losses that were not requested, not when and why it was
// written.
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import { unrequestedLosses } from '../../../shared/model/plan/unrequested-losses.ts';

/** SHA-256 in hex over what a plan does. */
export function hashPlan({ goal, steps, stakes }: Pick<Plan, 'goal' | 'steps' | 'stakes'>): string {
  const losses = unrequestedLosses(goal.kind, stakes).map(({ code, name }) => [code, name]);
  return sha256Hex(canonicalJson({ goal, steps, ...(losses.length > 0 && { losses }) }));
}
