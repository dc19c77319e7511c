// Builds the preview that answers a request, in the same way for all goals.

import type { VolumeName } from '../../../shared/model/names.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Candidate, Plan } from '../../../shared/model/plan/plan.ts';
import type { Verdict } from '../../../shared/model/policy/decision.ts';
import { describeViolation, type Violation } from './checks/violation.ts';
import type { Preview } from './goal-rule.ts';

export interface Refusal {
  /** Left out if the preview is about a server. */
  readonly volume?: VolumeName;
  readonly kind: Verdict['kind'];
  /** The sentence; the first of the reasons completes it. */
  readonly what: string;
  readonly reasons?: readonly string[];
  /** The slots that were considered. */
  readonly candidates?: Candidate[];
}

/** Only the preview of an expansion has a forecast. */
const timeToFull: Preview['timeToFull'] = { beforeMs: null, afterMs: null };

/** The preview if there is no plan. */
export function answerWithoutPlan({ volume, kind, what, reasons = [], candidates = [] }: Refusal): Preview {
  const sentence = reasons.length === 0 ? what : `${what}: ${reasons[0]}`;
  const decision = { volume: volume ?? null, kind, sentence, reasons: [...reasons], candidates, plan: null };
  return { decision, plan: null, timeToFull };
}

/**
 * The preview of a plan: `blocked` by closed `gates` and violated laws, else `proposed`. `mustNot` begins the sentence in the first case, and
 * `may` is the one of the other.
 */
export function answerWithPlan(
  plan: Plan,
  may: string,
  mustNot: string,
  gates: readonly string[],
  violations: readonly Violation[] = [],
): Preview {
  const obstacles = [...gates, ...violations.map(describeViolation)];
  const [obstacle] = obstacles;
  const verdict: Pick<Verdict, 'kind' | 'sentence' | 'reasons'> =
    obstacle === undefined
      ? { kind: 'proposed', sentence: may, reasons: [...plan.reasons] }
      : { kind: 'blocked', sentence: `${mustNot}: ${obstacle}`, reasons: obstacles };
  const decision = { volume: volumeOf(plan.goal), ...verdict, candidates: plan.candidates, plan: plan.id };
  return { decision, plan, timeToFull };
}
