// The steps that give a volume new bricks.
import type { NewBrick } from './goal.ts';
import type { Step, StepOf } from './step.ts';

const kinds = ['create-volume', 'add-brick', 'add-copies', 'replace-brick'] as const;
export type AddingStep = StepOf<(typeof kinds)[number]>;

export function isAdding(step: Step): step is AddingStep {
  return kinds.some((kind) => kind === step.kind);
}

/** Empty for other steps. */
export function newBricksOf(step: Step): readonly NewBrick[] {
  if (!isAdding(step)) return [];
  return step.kind === 'replace-brick' ? [step.new] : step.bricks;
}
