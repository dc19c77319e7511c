// Finds which new brick replaces which old one in a plan, for single bricks and for whole subvolumes.
import type { BrickName, NewBrick } from '../../../shared/model/plan/brick-name.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';

export type Exchange = Pick<StepOf<'replace-brick'>, 'volumeId' | 'old' | 'new'>;

/** The exchanges of `steps`, in their order. The successors of removed bricks are those of the add-brick step before. */
export function exchangesOf(steps: readonly Step[]): Exchange[] {
  const added = new Map<string, readonly NewBrick[]>();
  return steps.flatMap((step): Exchange[] => {
    if (step.kind === 'replace-brick') return [step];
    if (step.kind === 'add-brick') added.set(step.volumeId, step.bricks);
    if (step.kind !== 'remove-brick-start') return [];
    const { volumeId, bricks } = step;
    const successors = added.get(volumeId) ?? [];
    added.delete(volumeId);
    return successors.flatMap((brick, index) => {
      const old = bricks[index];
      return old === undefined ? [] : [{ volumeId, old, new: brick }];
    });
  });
}

/** The bricks that `steps` replace or remove. */
export function leavingBricks(steps: readonly Step[]): BrickName[] {
  return steps.flatMap((step) => {
    if (step.kind === 'replace-brick') return [step.old];
    return step.kind === 'remove-brick-start' ? step.bricks : [];
  });
}

/** Those of `subvolumes` that `steps` remove without a successor. */
export function droppedAmong(subvolumes: readonly Subvolume[], steps: readonly Step[]): Subvolume[] {
  const dropped = new Set(leavingBricks(steps).map(brickSpec));
  for (const { old } of exchangesOf(steps)) dropped.delete(brickSpec(old));
  return subvolumes.filter(({ bricks }) => bricks.some(({ brick }) => dropped.has(brickSpec(brick))));
}
