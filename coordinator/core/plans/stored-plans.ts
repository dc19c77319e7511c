// Finds stored plans that are not over: those in progress, and proposals. Only the newest proposal for a goal waits for approval.

import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Goal } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type Plan, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import type { PlanWith } from './goal-rule.ts';
import { differencesFrom, whyStakesChanged } from './risks/find-stakes.ts';

/**
 * More than an operator reviews, and enough for one proposal for each brick of a large server. Mortar itself proposes only one plan per
 * volume.
 */
export const mostAskedProposals = 100;

/** The proposals that an operator requested, oldest first. */
export function askedProposals(state: Pick<State, 'plans'>): PlanRecord[] {
  return openPlans(state)
    .filter(({ status, askedBy }) => status === 'proposed' && askedBy != null)
    .sort((a, b) => a.plan.writtenAt - b.plan.writtenAt || compareText(a.plan.id, b.plan.id));
}

/** Why `plan` cannot be stored as a requested proposal, in one sentence; null if it can. */
export function whyTooManyProposals(state: State, plan: Plan): string | null {
  const open = askedProposals(state);
  const [oldest] = open;
  // It replaces an open proposal for the same goal.
  if (oldest === undefined || open.length < mostAskedProposals || newestProposal(state, plan.goal))
    return null;
  return `${open.length} proposals are pending approval, which is the maximum: approve or cancel some first, the oldest is ${oldest.plan.id}`;
}

/** The newest proposal for exactly `goal`, or undefined. */
export function newestProposal<G extends Goal>(
  state: Pick<State, 'plans'>,
  goal: G,
): PlanWith<G> | undefined {
  const open = byGoal(openPlans(state)).get(textOf(goal)) ?? [];
  return newestOpen(open)?.plan as PlanWith<G> | undefined;
}

const textOf = memoize((goal: Goal) => canonicalJson(goal));
const byGoal = memoize((records: readonly PlanRecord[]) =>
  Map.groupBy(records, ({ plan }) => textOf(plan.goal)),
);

/** The newest proposal for `goal` if it still `holds`. Otherwise operators would get a new plan whenever two slots swap ranks. */
export function validProposal<G extends Goal>(
  state: State,
  goal: G,
  holds: (plan: PlanWith<G>) => boolean,
): PlanWith<G> | undefined {
  const open = newestProposal(state, goal);
  return open !== undefined && holds(open) ? open : undefined;
}

/** The same for a goal whose steps destroy something: the proposal must also show all that is at stake now. */
export function completeProposal<G extends Goal>(
  state: State,
  cluster: Cluster,
  goal: G,
  holds: (plan: PlanWith<G>) => boolean,
): PlanWith<G> | undefined {
  return validProposal(state, goal, (open) => holds(open) && whyStakesChanged(open, cluster, state) === null);
}

/** The newest of `records` that waits for approval, or undefined. */
export function newestOpen<R extends PlanRecord>(records: readonly R[]): R | undefined {
  return records
    .filter(({ status }) => status === 'proposed')
    .sort((a, b) => b.plan.writtenAt - a.plan.writtenAt || compareText(b.plan.id, a.plan.id))[0];
}

/** The open proposal that does the same as `plan`, and shows all that is at stake; else `plan`. */
export function proposedBefore<G extends Goal>(state: State, plan: PlanWith<G>): PlanWith<G> {
  const isSame = (open: Plan): boolean =>
    open.hash === plan.hash && differencesFrom(open, plan.stakes ?? []).length === 0;
  return validProposal(state, plan.goal, isSame) ?? plan;
}

/** All plans in progress, including paused ones, sorted by start time, then by id. */
export function runningPlans(state: Pick<State, 'plans'>): PlanRecord[] {
  const running = openPlans(state).filter((record) => isUnderWay(record.status));
  return running.sort((a, b) => (a.startedAt ?? 0) - (b.startedAt ?? 0));
}
