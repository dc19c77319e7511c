// The step that gives each subvolume of a replica 2 volume a third brick. GlusterFS does this only for all subvolumes at once.
import { type Static, Type } from 'typebox';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { KeepFreePercent } from '../report/slot.ts';
import { NewBrick } from './goal.ts';

export const AddCopies = Type.Object({
  kind: Type.Literal('add-copies'),
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  brickCountBefore: Type.Integer({ minimum: 2 }),
  /** One for each subvolume, in their order. */
  bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
  isArbiter: Type.Boolean(),
  /** Both are for new bricks in a root slot, as in an add-brick step. */
  isForced: Type.Optional(Type.Literal(true)),
  reservePercent: Type.Optional(KeepFreePercent),
});
export type AddCopies = Static<typeof AddCopies>;

/** Returns the type of the volume afterwards, in the words of GlusterFS and of a declaration. */
export function typeWithCopies({ isArbiter }: Pick<AddCopies, 'isArbiter'>): string {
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
