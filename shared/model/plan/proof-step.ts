// The last step of an expansion. A new mount reads old directories, and a file is created and removed on each new subvolume.
import { Type } from 'typebox';
import { ServerName, VolumeId, VolumeName } from '../names.ts';

export const ProveExpansion = Type.Object({
  kind: Type.Literal('prove-expansion'),
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  /** The bricks after these are new. */
  brickCountBefore: Type.Integer({ minimum: 1 }),
});
