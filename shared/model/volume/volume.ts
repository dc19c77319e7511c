// A volume as one server's glusterd reports it, and its subvolumes. Gluster groups consecutive bricks into sets, so the order of bricks
// matters.
import { type Static, Type } from 'typebox';
import { AbsolutePath, HostName, PeerUuid, VolumeId, VolumeName } from '../names.ts';
import { inPlace, Nullable, OneOf } from '../schema.ts';
import { mostSnapshots, VolumeSnapshot } from './volume-snapshot.ts';
import { volumeKinds } from './volume-words.ts';

export type VolumeKind = (typeof volumeKinds)[number];

export const rebalanceStatuses = [
  'not-started',
  'started',
  'stopped',
  'completed',
  'failed',
  'fix-layout-started',
  'fix-layout-stopped',
  'fix-layout-completed',
  'fix-layout-failed',
  'unknown',
] as const;
export type RebalanceStatus = (typeof rebalanceStatuses)[number];

/** Whether a task with this status is running, for the layout only or for the data too. */
export function isTaskActive(status: RebalanceStatus): boolean {
  return status === 'started' || status === 'fix-layout-started';
}

export const VolumeBrick = Type.Object({
  host: HostName,
  path: AbsolutePath,
  peer: PeerUuid,
  isArbiter: Type.Boolean(),
  /** Whether the removal of the brick has started and is neither committed nor stopped. */
  isLeaving: Type.Optional(Type.Boolean()),
});
export type VolumeBrick = Static<typeof VolumeBrick>;

/** A feature of a volume that Mortar does not support. */
export const UnsupportedPart = Type.Object({
  /** Text for users: "a thin arbiter". */
  what: Type.String({ maxLength: 256 }),
  /** Its server by the name in Gluster. Null if it has none. */
  host: Nullable(Type.String({ maxLength: 253 })),
});
export type UnsupportedPart = Static<typeof UnsupportedPart>;

export const Volume = Type.Object({
  id: VolumeId,
  name: VolumeName,
  kind: OneOf(volumeKinds),
  status: Type.Union([Type.Literal('created'), Type.Literal('started'), Type.Literal('stopped')]),
  /** Members of a replica set including the arbiter. 1 for distribute and disperse. */
  replicaCount: Type.Integer({ minimum: 1 }),
  arbiterCount: Type.Integer({ minimum: 0 }),
  /** Members of a disperse set including redundancy. 0 for other types. */
  disperseCount: Type.Integer({ minimum: 0 }),
  redundancyCount: Type.Integer({ minimum: 0 }),
  bricks: Type.Array(VolumeBrick, { minItems: 1, maxItems: 10_000, ...inPlace }),
  /** Mortar makes no changes to a volume with such features. */
  unsupported: Type.Optional(Type.Array(UnsupportedPart, { maxItems: 16 })),
  options: Type.Record(Type.String(), Type.String()),
  /** Oldest first. Missing if they cannot be read. */
  snapshots: Type.Optional(Type.Array(VolumeSnapshot, { maxItems: mostSnapshots })),
  /** The rebalance or fix-layout task on this server. Other servers have their own. */
  rebalance: Type.Object({
    taskId: Nullable(Type.String({ maxLength: 64 })),
    status: OneOf(rebalanceStatuses),
    failures: Type.Integer({ minimum: 0 }),
    skipped: Type.Integer({ minimum: 0 }),
    /** Files and bytes that this server has moved so far. Missing if glusterd does not provide them. */
    files: Type.Optional(Type.Integer({ minimum: 0 })),
    bytes: Type.Optional(Type.Integer({ minimum: 0 })),
    /** Whether Gluster reset the status because a brick was replaced or reset, which means that the task is over. Missing if not. */
    isReset: Type.Optional(Type.Boolean()),
    /** Whether the task is shown as running although its process has ended. Missing if not, or if unknown. */
    isProcessGone: Type.Optional(Type.Boolean()),
    /** Whether its process has read less than 16 KiB in a minute. Missing as above. */
    isProcessIdle: Type.Optional(Type.Boolean()),
    /** Whether its process is in an endless loop on a sparse file, also after the task was stopped. Missing as above. */
    isProcessLooping: Type.Optional(Type.Boolean()),
  }),
  /** glusterd's configuration version and checksum. They must be equal on all servers; otherwise the pool has diverged. */
  version: Nullable(Type.Integer({ minimum: 0 })),
  checksum: Nullable(Type.Integer({ minimum: 0 })),
});
export type Volume = Static<typeof Volume>;

/**
 * Returns the bricks of each subvolume of `volume` in Gluster's order, without an incomplete last one. Empty if the reported size of a
 * subvolume is 0, which is invalid and would cause an endless loop.
 */
export function subvolumesOf(volume: Volume): VolumeBrick[][] {
  const size = subvolumeSize(volume);
  if (size < 1) return [];
  const subvolumes: VolumeBrick[][] = [];
  for (let first = 0; first + size <= volume.bricks.length; first += size) {
    subvolumes.push(volume.bricks.slice(first, first + size));
  }
  return subvolumes;
}

/** Returns the number of bricks per subvolume of `volume`: 1, the replica count or the disperse count. */
export function subvolumeSize(volume: Pick<Volume, 'disperseCount' | 'replicaCount'>): number {
  return volume.disperseCount > 0 ? volume.disperseCount : volume.replicaCount;
}

/** Returns how many bricks' worth of data a subvolume holds: members − redundancy for disperse, otherwise 1. */
export function dataBricksPerSubvolume(volume: Volume): number {
  return volume.disperseCount > 0 ? volume.disperseCount - volume.redundancyCount : 1;
}

/** Whether an option of the volume is on. `byDefault` is Gluster's default. */
export function isOptionOn(
  { options }: Pick<Volume, 'options'>,
  option: string,
  byDefault: boolean,
): boolean {
  const value = options[option];
  return value === undefined ? byDefault : ['on', 'enable', 'true', 'yes', '1'].includes(value.toLowerCase());
}

export function hasQuota(volume: Pick<Volume, 'options'>): boolean {
  return isOptionOn(volume, 'features.quota', false);
}

/** The free space below which a subvolume gets no new files. */
export function freeDiskLimit({ options }: Pick<Volume, 'options'>): string {
  return options['cluster.min-free-disk'] ?? '10%';
}

export const lookupOption = 'cluster.lookup-optimize';
/** While Mortar empties a subvolume, it has the first brick of that as HOST:PATH. */
export const leavingOption = 'user.mortar-leaving';

export function isSharded(volume: Pick<Volume, 'options'>): boolean {
  return isOptionOn(volume, 'features.shard', false);
}

/** Whether the brick at `index` of whole subvolumes of `volume` is an arbiter, which is the last of its set. */
export function isArbiterAt(volume: Volume, index: number): boolean {
  const size = subvolumeSize(volume);
  return volume.kind === 'arbiter' && index % size >= size - volume.arbiterCount;
}
