// A row of harm-table.ts: what one kind of step can do to data and clients, even if it succeeds.
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import type { Stake } from '../../../../shared/model/plan/stake.ts';
import type { Step, StepKind, StepOf } from '../../../../shared/model/plan/step.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import type { Operation } from '../../hazards/hazard.ts';

/** `own` are the steps of the row's kind among `steps`, which are those of the whole plan. */
export type RiskFinder<K extends StepKind> = (
  own: readonly StepOf<K>[],
  cluster: Cluster,
  state: State,
  steps: readonly Step[],
) => Risk[];

export interface StakeContext {
  readonly cluster: Cluster;
  readonly state: State;
  /** All steps of the plan. */
  readonly steps: readonly Step[];
  /** The steps that have yet to run before this one. Empty when it is ordered. */
  readonly pending: readonly Step[];
}

export interface Destruction<K extends StepKind> {
  readonly what: string;
  /**
   * Answers "what exists only here?", for the preview and again before every attempt. What cannot be read is a loss. The answer for a
   * preview must foresee the effects of `pending`, and that for a retry must accept the effects of the step itself.
   */
  stakes(step: StepOf<K>, context: StakeContext): Stake[];
}

/** Null and the empty lists are statements, too. */
export interface StepHarm<K extends StepKind> {
  readonly destroys: Destruction<K> | null;
  /** The harm besides losses and hazards. */
  readonly risks: readonly RiskFinder<K>[];
  /** The operations for which the table of hazards is asked. */
  readonly operations: readonly Operation[];
}
