// The steps at the end of a volume's life. Only the last one destroys data.
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { Nullable } from '../schema.ts';

const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** A brick of a deleted volume. `mountPoint` is that of its disk at the deletion; null if it was unknown. */
export const FormerBrick = Type.Object({
  server: ServerName,
  path: AbsolutePath,
  mountPoint: Nullable(AbsolutePath),
});
export type FormerBrick = Static<typeof FormerBrick>;

export const volumeSteps = [
  Type.Object({ kind: Type.Literal('stop-volume'), ...onVolume, mustBeUnused: Type.Boolean() }),
  Type.Object({ kind: Type.Literal('delete-volume'), ...onVolume }),
  /** It has no `volumeId`, which stands for an existing volume in all other steps. */
  Type.Object({
    kind: Type.Literal('purge-brick'),
    ...FormerBrick.properties,
    volume: VolumeName,
    formerId: VolumeId,
  }),
] as const;
