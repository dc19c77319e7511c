// A deleted volume as the API returns it, with the bricks that still have its files.
import { type Static, Type } from 'typebox';
import { VolumeId, VolumeName } from '../../../shared/model/names.ts';
import { FormerBrick } from '../../../shared/model/plan/volume-steps.ts';

export const DeletedVolumeView = Type.Object({
  name: VolumeName,
  id: VolumeId,
  /** ms since 1970. */
  deletedAt: Type.Integer({ minimum: 0 }),
  bricks: Type.Array(FormerBrick),
});
export type DeletedVolumeView = Static<typeof DeletedVolumeView>;
