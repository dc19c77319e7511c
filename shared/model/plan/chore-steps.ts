// The steps that the coordinator orders without a plan. They change neither the pool nor the content of a file, so they may run at any time.
import { Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';

const forVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** Frees the blocks that XFS has allocated beyond the end of growing files. */
export const ReclaimSpace = Type.Object({
  kind: Type.Literal('reclaim-space'),
  ...forVolume,
  mountPoint: AbsolutePath,
});

/** Marks the directories of a volume with one subvolume, which shortens its first add-brick. */
export const MarkDirectories = Type.Object({ kind: Type.Literal('mark-directories'), ...forVolume });
