// A step that is interrupted at each of its crash points.

import type { StepKind, StepOf } from '../../../shared/model/plan/step.ts';
import type { CrashWorld } from './crash-world.ts';

export interface VerbExample<K extends StepKind> {
  /** The action, in the infinitive. */
  name: string;
  /** Prepares the requirements of the step and returns the step. */
  prepare(world: CrashWorld): StepOf<K> | Promise<StepOf<K>>;
}
