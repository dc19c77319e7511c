// A whole disk that an operator declared as a slot, as root sees it. The declaration is the permission to format it once, and only while it
// is blank. After that it is a normal mounted filesystem.
import { type Static, Type } from 'typebox';
import { hasSerial } from '../../lib/serial-number.ts';
import { AbsolutePath } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { Smart } from './smart.ts';

/**
 * blank: empty, and may be formatted. begun: Mortar has started to partition or format it, and can continue. unmounted: formatted by
 * Mortar, but not mounted. mounted: mounted at the slot. refused: anything else, which the sentence describes.
 */
export const diskStates = ['blank', 'begun', 'unmounted', 'mounted', 'refused'] as const;
export type DiskState = (typeof diskStates)[number];

/** A path that needs no escaping in the name of a mount unit. */
export type PlainPath = AbsolutePath;
export const PlainPath = Type.Unsafe<AbsolutePath>(
  Type.Intersect([AbsolutePath, Type.String({ pattern: '^(/[A-Za-z0-9._:+@-]+)+$', maxLength: 200 })]),
);

/** The logical sector size of a device, in bytes, which is its unit of direct I/O. Missing for the usual 512. */
export const SectorBytes = Type.Optional(Type.Integer({ minimum: 513 }));

/** The field for `text`, which is queue/logical_block_size of the device in /sys. */
export function sectorsIn(text: string | null): { sectorBytes?: number } {
  const sectorBytes = Number(text);
  return Number.isSafeInteger(sectorBytes) && sectorBytes > 512 ? { sectorBytes } : {};
}

/** Identifies a disk. All values except null must match. */
export const DiskDeclaration = Type.Object({
  /** Null for any disk with the serial number and the size. */
  device: Nullable(AbsolutePath),
  serial: Nullable(Type.String({ minLength: 1, maxLength: 256 })),
  sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
  /** Whether the disk first gets a GPT with one partition. */
  hasPartition: Type.Boolean(),
  /** Whether its mount unit has this option. If missing, the unit stays as it is. */
  wsync: Type.Optional(Type.Boolean()),
  /** When a provider attached this new disk, until its first brick. If it is encrypted, it reads as random data. */
  newSince: Type.Optional(Type.Integer({ minimum: 0 })),
});
export type DiskDeclaration = Static<typeof DiskDeclaration>;

export const SlotDisk = Type.Object({
  /**
   * The declared path, which stays the same if kernel names change after a reboot. Without one, the path of the disk that was found, or
   * null if there is none.
   */
  device: Nullable(AbsolutePath),
  /** Whether the filesystem is in a partition instead of on the whole disk. */
  hasPartition: Type.Boolean(),
  state: OneOf(diskStates),
  /** One sentence about the state of the disk. */
  sentence: Type.String({ maxLength: 1024 }),
  /** Whether the server has no such disk. A failed disk that still shows its declared serial number is not missing. */
  isMissing: Type.Optional(Type.Boolean()),
  /** Values from the kernel. Null if the disk is missing, is ambiguous or cannot be checked. */
  deviceNumber: Nullable(Type.String({ pattern: '^[0-9]+:[0-9]+$' })),
  sizeBytes: Nullable(Type.Integer({ minimum: 0 })),
  serial: Nullable(Type.String({ maxLength: 256 })),
  sectorBytes: SectorBytes,
});
export type SlotDisk = Static<typeof SlotDisk>;

/** The minimum size for mkfs.xfs is 300 MiB. A partition also needs 1 MiB before it and the backup GPT after it. */
export const leastDiskBytes = 302 * 1024 ** 2;

export const mostHolders = 256;

/** A whole disk of a server, declared or not. The data is sufficient to preview the effect of a declaration. */
export const SeenDisk = Type.Object({
  device: AbsolutePath,
  /** Further names in /dev/disk/by-id. */
  links: Type.Array(AbsolutePath, { maxItems: 16 }),
  sizeBytes: Type.Integer({ minimum: 0 }),
  sectorBytes: SectorBytes,
  serials: Type.Array(Type.String({ maxLength: 256 }), { maxItems: 16 }),
  /** Whether the disk is empty and unused. Null if unknown. */
  isBlank: Nullable(Type.Boolean()),
  /** The content of the disk: `it has ext4 “data”`. */
  sentence: Type.String({ maxLength: 1024 }),
  /** Mount points of the disk and its partitions. */
  mountPoints: Type.Array(AbsolutePath, { maxItems: 16 }),
  /** The devices that are built directly on it or its partitions, such as /dev/dm-0. Missing if there are none. */
  holders: Type.Optional(Type.Array(AbsolutePath, { maxItems: mostHolders })),
  /** Missing without smartctl, and until the first check. */
  smart: Type.Optional(Smart),
});
export type SeenDisk = Static<typeof SeenDisk>;

/**
 * Devices on top of other disks, memory or a network. A new LVM volume, or a ZFS volume for a virtual machine, is blank, but is not a disk
 * that was added for Mortar.
 */
export function isMadeByKernel(path: string): boolean {
  return /^\/dev\/(dm-|md|zram|nbd|rbd|drbd|zd)[^/]*$/.test(path);
}

/** Whether the disk at `path` has the serial number and the size in `declared`. A size alone matches only physical disks. */
export function hasMarksOf(
  { device, serial, sizeBytes }: Pick<DiskDeclaration, 'device' | 'serial' | 'sizeBytes'>,
  disk: { readonly serials: readonly string[]; readonly sizeBytes: number },
  path: string,
): boolean {
  if (device === null && serial === null && isMadeByKernel(path)) return false;
  return (
    (serial === null || hasSerial(disk.serials, serial)) &&
    (sizeBytes === null || disk.sizeBytes === sizeBytes)
  );
}

/** Whether the disk that the server reports as declared differs from `wanted`. */
export function declaresAnother(wanted: DiskDeclaration, { device, hasPartition }: SlotDisk): boolean {
  return hasPartition !== wanted.hasPartition || (wanted.device !== null && wanted.device !== device);
}
