// The step that gives each subvolume of a replica 2 volume a third brick. GlusterFS does this only for all subvolumes at once.
import { type Static, Type } from 'typebox';
import { NewBrick, specsOf } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { isForced, onVolume, reservePercent } from './step-fields.ts';

export const addCopies = defineStep('add-copies', {
  fields: {
    ...onVolume,
    brickCountBefore: Type.Integer({ minimum: 2 }),
    /** One for each subvolume, in their order. */
    bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
    isArbiter: Type.Boolean(),
    isForced,
    reservePercent,
  },
  describe: (step) => `change ${step.volume} to ${typeWithCopies(step)} by adding ${specsOf(step.bricks)}`,
  traits: ['isAdding'],
});
export type AddCopies = Static<typeof addCopies.schema>;

/** Returns the type of the volume afterwards, in the words of GlusterFS and of a declaration. */
export function typeWithCopies({ isArbiter }: { isArbiter: boolean }): string {
  return isArbiter ? 'replica 3 arbiter 1' : 'replica 3';
}

/** Returns the bricks of a volume at the places where the step puts its own. */
export function thirdBricks<Brick>(bricks: readonly Brick[]): Brick[] {
  return bricks.filter((_, index) => index % 3 === 2);
}

/** With several subvolumes, GlusterFS takes all new bricks for one subvolume, and objects to two on one server. */
export function needsForce({ bricks, isForced }: AddCopies): boolean {
  return isForced === true || bricks.length > 1;
}
