// What a row of the table of repairs defines. All else is the same for every repair: finding the finding, the freeze, other plans, the
// checks before the approval and the first order, and the wait for the end of the finding.
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Candidate } from '../../../../shared/model/plan/plan.ts';
import type { ChoiceName, Details, RepairChoices } from '../../../../shared/model/plan/repair.ts';
import type { Step, StepKind } from '../../../../shared/model/plan/step.ts';
import type { Cluster, ClusterVolume } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import type { Violation } from '../../plans/checks/violation.ts';
import type { PlanFor } from '../../plans/goal-rule.ts';
import type { PolicyOf } from '../../plans/policy-of.ts';
import type { PlanNotes } from '../../plans/write-plan.ts';

export interface RepairContext {
  /** It never shows the repair itself as a plan in progress. */
  readonly state: State;
  readonly cluster: Cluster;
  readonly finding: Finding;
  readonly choices: RepairChoices;
  /** Set if the plan starts, or has started, without an approval. */
  readonly isUnasked?: boolean;
}

/** What helps the operator to choose, with or without a plan. */
interface Hints {
  readonly details?: readonly Details[];
  /** The values that a choice can have, as they are typed. */
  readonly offers?: { readonly [K in ChoiceName]?: readonly string[] };
}

export interface Draft extends Hints, Partial<PlanNotes> {
  readonly steps: readonly Step[];
  /** Closed gates and conflicts with the declaration, one sentence each. The plan is then shown, but cannot be created. */
  readonly obstacles?: readonly string[];
  /** The volumes that the plan changes although no step has their ID. */
  readonly volumes?: readonly ClusterVolume[];
}

export interface NoDraft extends Hints {
  /** Why there is no plan, in one sentence: the cause is another one, or a choice is missing. */
  readonly refusal: string;
  readonly candidates?: Candidate[];
  /** Whether a plan that has not begun ends, instead of waiting. */
  readonly isFinal?: boolean;
}

export interface Repair {
  /** What it does, for lists and buttons: `Start the brick`. */
  readonly summary: string;
  /** The choices that it accepts. */
  readonly choices?: readonly ChoiceName[];
  /** The steps that its plans may have. */
  readonly steps: readonly StepKind[];
  /**
   * Set if other plans may be waiting for this repair. It then starts beside them, and has its turn as soon as no order is out. Never for
   * a repair that changes which bricks a volume has.
   */
  readonly passesPlans?: true;
  /** Checks the cause and writes the steps. Runs for the preview, the approval and the first order. */
  draft(context: RepairContext): Draft | NoDraft;
  /** Whether an earlier plan is still good, although a new draft has other steps, for example because two slots have swapped ranks. */
  holds?(plan: PlanFor<'repair'>, context: RepairContext): boolean;
  /** Why the reports cannot tell yet whether a plan that does not hold has changed for good. It then waits instead of ending. */
  whyUnsure?(plan: PlanFor<'repair'>, cluster: Cluster): string | null;
  /** The independent check of a plan, in addition to that of plans/check-steps.ts. */
  check?(plan: PlanFor<'repair'>, cluster: Cluster, policyOf: PolicyOf): Violation[];
  /**
   * Why the reports do not prove that the fault is gone, in one sentence; null if they do. A finding also disappears when its subject
   * becomes unknown.
   */
  whyNotEnded(plan: PlanFor<'repair'>, cluster: Cluster, state: State): string | null;
  /**
   * Why its finished steps can no longer end the finding, in one sentence. The plan then fails at once, and makes way for another.
   * `hasReports`: whether all its servers have reported since the last step.
   */
  whyInVain?(plan: PlanFor<'repair'>, cluster: Cluster, state: State, hasReports: boolean): string | null;
  /** Whether the plan repairs only a part of the finding, such as some of its files. Then `whyNotEnded` alone decides. */
  isPartial?(plan: PlanFor<'repair'>): boolean;
  /** How long the finding may outlast the last step, ms. Five minutes if left out. */
  readonly endsWithinMs?: number;
  /** How long Mortar leaves the finding to operators after such a plan has failed or was cancelled, ms. A day if left out. */
  readonly restMs?: number;
  /** What Mortar does without a request. It is asked at each activation, so it must be cheap. */
  unattended?(context: RepairContext): 'propose' | 'start' | null;
}
