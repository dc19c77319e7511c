// A mounted filesystem that may contain bricks, including ones that do not respond. `freeBytes` is the free space for normal processes
// (statvfs f_bavail), which excludes blocks reserved for root.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import { Nullable } from '../schema.ts';
import { SectorBytes } from './disk.ts';
import { ThinLimit } from './thin-pool.ts';
import { ZfsPool } from './zfs-pool.ts';

/** The maximum in a report. */
export const mostFilesystems = 1000;

const Bytes = Type.Integer({ minimum: 0 });

/** What takes the space of a root filesystem. Each part is null until it is measured, which is repeated less often the longer it takes. */
export const RootUsage = Type.Object({
  logBytes: Nullable(Bytes),
  /** All its bricks together, and everything else at the same time, including the logs. */
  bricks: Nullable(Type.Object({ bytes: Bytes, otherBytes: Bytes })),
});
export type RootUsage = Static<typeof RootUsage>;

export const Filesystem = Type.Object({
  mountPoint: AbsolutePath,
  device: Type.String({ maxLength: 4096 }),
  /** st_dev as "major:minor", the same for all mounts of a filesystem. */
  deviceNumber: Type.String({ pattern: '^[0-9]+:[0-9]+$' }),
  type: Type.String({ maxLength: 64 }),
  options: Type.Array(Type.String({ maxLength: 256 }), { maxItems: 128 }),
  isReadOnly: Type.Boolean(),
  /** Whether this is the root filesystem. */
  isRoot: Type.Boolean(),
  /** Only for a root filesystem that holds bricks or is getting full. */
  usage: Type.Optional(RootUsage),
  sizeBytes: Type.Integer({ minimum: 0 }),
  /** The size of the underlying block device. Null if there is no single one (btrfs, zfs). */
  deviceBytes: Type.Optional(Nullable(Type.Integer({ minimum: 0 }))),
  sectorBytes: SectorBytes,
  freeBytes: Type.Integer({ minimum: 0 }),
  /** Additional free space that only root can use. */
  rootFreeBytes: Type.Optional(Type.Integer({ minimum: 0 })),
  inodes: Type.Integer({ minimum: 0 }),
  inodesFree: Type.Integer({ minimum: 0 }),
  /** Only for a filesystem in a thin pool. Only the coordinator sets this. */
  thinPool: Type.Optional(ThinLimit),
  /** Only for a dataset of ZFS. Only the coordinator sets this. */
  zfsPool: Type.Optional(ZfsPool),
});
export type Filesystem = Static<typeof Filesystem>;

/** A mounted filesystem that does not respond, for example on a hanging disk. It has only the data of the mount table and the error. */
export const SilentFilesystem = Type.Object({
  mountPoint: AbsolutePath,
  device: Type.String({ maxLength: 4096 }),
  type: Type.String({ maxLength: 64 }),
  error: Type.String({ maxLength: 1024 }),
});
export type SilentFilesystem = Static<typeof SilentFilesystem>;

export function isSilent(filesystem: Filesystem | SilentFilesystem): filesystem is SilentFilesystem {
  return 'error' in filesystem;
}

/** Returns the filesystems that respond. */
export function answering(filesystems: readonly (Filesystem | SilentFilesystem)[]): Filesystem[] {
  return filesystems.filter((filesystem): filesystem is Filesystem => !isSilent(filesystem));
}

/** Whether fewer than `needed` inodes are free. Filesystems without a fixed number, such as Btrfs, report none and never lack any. */
export function lacksInodes({ inodes, inodesFree }: Filesystem, needed: number): boolean {
  return inodes > 0 && inodesFree < needed;
}
