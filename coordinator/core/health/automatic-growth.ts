// Adds to a finding about low space what Mortar does about it automatically. In mode auto, the finding asks for nothing while an expansion is
// about to start or in progress, and says why if it has to wait longer.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import { isAllowedBy, whyStopped } from '../chores/stops.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';
import { runningPlans } from '../plans/stored-plans.ts';

/** The case of the finding in the catalogue; none for the advice to expand by hand. */
interface Details {
  readonly as?: string | undefined;
  readonly PLAN?: PlanId;
}

interface Worded {
  readonly details: Details;
  /** The end of the sentence; may be empty. */
  readonly clause: string;
}

/** Waits for reports and chores end within this time. */
const briefMs = 2 * minuteMs;

/** The wording at `now` (ms since 1970) for a finding whose case would be `details` without the policy. */
export function withAutomaticGrowth<D extends Details>(
  details: D,
  state: State,
  conclusion: GrowthConclusion | undefined,
  now: number,
): { readonly details: D | Details; readonly clause: string } {
  const wording = conclusion && wordingOf(details, state, conclusion, now);
  return wording ?? { details, clause: '' };
}

function wordingOf(details: Details, state: State, conclusion: GrowthConclusion, now: number): Worded | null {
  const { decision, isRebalanceUseful, wait = decision.sentence } = conclusion;
  const policy = policyOf(state, decision.volume);
  if (!isAllowedBy('expand', policy)) return null;
  if (details.as === 'running') {
    const goal = details.PLAN && state.plans.get(details.PLAN)?.plan.goal.kind;
    return { details, clause: `; Mortar is ${goal === 'rebalance' ? 'rebalancing' : 'expanding'} it` };
  }
  if (details.as === 'outdated') return { details, clause: '; its plan waits for an upgrade' };
  if (details.as === 'ports-closed') return { details, clause: '; its expansion waits for a firewall' };
  const mayMove = details.as === 'unbalanced' && !isRebalanceUseful && isAllowedBy('rebalance', policy);
  if (details.as !== undefined && details.as !== 'held-back' && !mayMove) return null;
  const PLAN = planAhead(state, conclusion);
  if (PLAN !== undefined) {
    // The finding already names an obstacle.
    const when = details.as === 'held-back' ? 'after that' : `when ${PLAN} has ended`;
    return { details: { as: 'after-plan', PLAN }, clause: `; Mortar expands it ${when}` };
  }
  if (decision.kind !== 'waiting' || details.as === 'held-back') return null;
  const stop = whyStopped('expand', state, policy);
  if (stop !== null) return { details: { as: 'held-back' }, clause: `, and cannot be changed now: ${stop}` };
  if (!isBrief(conclusion, 1000 * policy.holdSeconds, now))
    return mayMove ? null : { details: { as: 'postponed' }, clause: `, and is not expanded yet: ${wait}` };
  const deed = mayMove ? 'expand or rebalance' : 'expand';
  return { details: { as: 'automatic' }, clause: `; Mortar is about to ${deed} it automatically` };
}

/** A wait without a known end is brief until it has lasted. */
function isBrief({ wakeAt, crossedSince }: GrowthConclusion, holdMs: number, now: number): boolean {
  if (wakeAt === null) return now - (crossedSince ?? now) <= holdMs + briefMs;
  return wakeAt - now <= Math.max(holdMs, briefMs);
}

/** The running plan that is all that the volume waits for. */
function planAhead(
  state: State,
  { decision: { kind, plan, reasons } }: GrowthConclusion,
): PlanId | undefined {
  const isAhead = (id: PlanId): boolean =>
    kind === 'changing'
      ? id === plan
      : kind === 'blocked' && reasons.length === 1 && reasons[0]?.includes(id) === true;
  return runningPlans(state).find(({ status, plan }) => status === 'running' && isAhead(plan.id))?.plan.id;
}
