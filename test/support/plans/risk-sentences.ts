// The risks of a plan as text, for tests of their wording.
import type { Plan } from '../../../shared/model/plan/plan.ts';

export function riskSentences(plan: Pick<Plan, 'risks'> | null): string[] {
  return (plan?.risks ?? []).map(({ sentence }) => sentence);
}
