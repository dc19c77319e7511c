// Hashes the part of a plan that an operator approves: its goal and its steps, not when and why it was written.
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';

/** SHA-256 in hex over what a plan does. */
export function hashPlan({ goal, steps }: Pick<Plan, 'goal' | 'steps'>): string {
  return sha256Hex(canonicalJson({ goal, steps }));
}
