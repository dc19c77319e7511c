// What each kind of goal defines: its preview, whether a plan for it may start now, the independent check of the plan, and when a proposal
// is obsolete.

import type { Goal, GoalKind, GoalOf, PlanRequestOf } from '../../../shared/model/plan/goal.ts';
import type { Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Guidance } from '../../../shared/model/plan/repair.ts';
import type { Verdict } from '../../../shared/model/policy/decision.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import type { Violation } from './checks/violation.ts';
import type { PolicyOf } from './policy-of.ts';

export type PlanWith<G extends Goal> = Plan & { readonly goal: G };
export type PlanFor<K extends GoalKind> = PlanWith<GoalOf<K>>;
export type RecordFor<K extends GoalKind> = PlanRecord & { readonly plan: PlanFor<K> };

/** What a plan would do if it were written now. */
export interface Preview {
  /** `proposed`, or the reason why the plan cannot run now (`blocked`) or does not exist (`blocked`, `no-room`). */
  readonly decision: Verdict;
  readonly plan: Plan | null;
  /** How long the space lasts by forecast, ms; null if it is not forecast to fill up or the plan does not change it. */
  readonly timeToFull: { readonly beforeMs: number | null; readonly afterMs: number | null };
  /** Only for repairs. */
  readonly guidance?: Guidance;
}

/** The volume, brick or server does not exist; one sentence. */
export interface NotFound {
  readonly notFound: string;
}

export interface GoalRule<K extends GoalKind> {
  /** `cluster` is the view of `state`. */
  preview(state: State, cluster: Cluster, request: PlanRequestOf<K>): Preview | NotFound;
  /** Why a proposal must not be approved now, in one sentence; null if it may be. */
  whyNotNow(state: State, cluster: Cluster, record: RecordFor<K>): string | null;
  /** Every violation of a law by a plan in `cluster`; each volume is checked by its own policy. */
  check(plan: PlanFor<K>, cluster: Cluster, policyOf: PolicyOf): Violation[];
  /** Why a proposal can never run, in addition to what holds for all goals (goals/goal-rules.ts); null if it still may. */
  whyObsolete?(state: State, cluster: Cluster, plan: PlanFor<K>): string | null;
}
