// What is known of a step when it is advanced.

import type { Plan, StepProgress } from '../../../shared/model/plan/plan.ts';
import type { StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import type { StepObservation, StepRule } from './step-rule.ts';

export interface StepInput<K extends StepKind> {
  readonly state: State;
  readonly cluster: Cluster;
  /** As it is ordered (step-as-ordered.ts). */
  readonly step: StepOf<K>;
  readonly progress: StepProgress;
  /** ms since 1970. */
  readonly now: number;
  /** The plan of the step, if its checks are to be repeated. */
  readonly plan?: Plan;
  /** Whether a policy has started the plan. */
  readonly isUnattended?: boolean;
}

export interface ObservedStep<K extends StepKind> extends StepInput<K> {
  readonly rule: StepRule<K>;
  readonly observed: StepObservation;
}
