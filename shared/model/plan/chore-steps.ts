// The steps that the coordinator orders without a plan. They change neither the pool nor the content of a file, so they may run at any time.
import { Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { mostFilesystems } from '../report/filesystem.ts';
import { ThinPoolName } from '../report/thin-pool.ts';

const forVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** Frees the blocks that XFS has allocated beyond the end of growing files. */
export const ReclaimSpace = Type.Object({
  kind: Type.Literal('reclaim-space'),
  ...forVolume,
  mountPoint: AbsolutePath,
});

/** Returns the blocks of deleted files on these filesystems to their thin pool. */
export const TrimThinPool = Type.Object({
  kind: Type.Literal('trim-thin-pool'),
  ...forVolume,
  pool: ThinPoolName,
  mountPoints: Type.Array(AbsolutePath, { minItems: 1, maxItems: mostFilesystems }),
});

/** Ensures that a thin pool has at least these sizes. It is also the step of a repair. */
export const ExtendThinPool = Type.Object({
  kind: Type.Literal('extend-thin-pool'),
  ...forVolume,
  pool: ThinPoolName,
  dataBytes: Type.Integer({ minimum: 1 }),
  metadataBytes: Type.Integer({ minimum: 1 }),
});

/** Starts an index heal. On a dispersed brick, it first makes the times of marked directories equal where their heal needs that. */
export const ResumeHeals = Type.Object({
  kind: Type.Literal('resume-heals'),
  ...forVolume,
  path: AbsolutePath,
});

/** Whether the step runs beside any other. */
export function hasOwnLane({ kind }: { readonly kind: string }): boolean {
  return kind === 'extend-thin-pool' || kind === 'trim-thin-pool';
}

/** A server runs one order of each lane at a time. A thin pool cannot wait for a long order, and a long trim delays nothing else. */
export function laneOf(step: { readonly kind: string }): string {
  return hasOwnLane(step) ? step.kind : 'main';
}

/** Marks the directories of a volume with one subvolume, which shortens its first add-brick. */
export const MarkDirectories = Type.Object({ kind: Type.Literal('mark-directories'), ...forVolume });
