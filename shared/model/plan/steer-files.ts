// The step that sends the new files of existing directories past the full subvolumes of a volume. It moves no file.
import { Type } from 'typebox';
import { ServerName, VolumeId, VolumeName } from '../names.ts';

export const SteerFiles = Type.Object({
  kind: Type.Literal('steer-files'),
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  /** With any other number of bricks, `spared` could mean other subvolumes. */
  brickCount: Type.Integer({ minimum: 2 }),
  /** The subvolumes that get no new files, from 0. Without any, the step only ends the work of an earlier one. */
  spared: Type.Array(Type.Integer({ minimum: 0, maximum: 999 }), { maxItems: 1000, uniqueItems: true }),
});
