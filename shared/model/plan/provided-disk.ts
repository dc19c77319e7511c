// A disk that Mortar has requested from a disk provider. Its name is chosen and stored before the provider is called, so a repeated call
// finds the same disk instead of creating a second one.
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';
import { PlainPath } from '../report/disk.ts';
import type { OfferedSlot } from '../report/offered-slot.ts';
import { Nullable, OneOf } from '../schema.ts';

/** A name that is valid for clouds, storage systems and LVM. */
export const DiskName = Type.String({ pattern: '^[a-z0-9][a-z0-9-]{0,62}$' });

/** A volume group of LVM. */
export const VolumeGroup = Type.String({
  pattern: '^[A-Za-z0-9_+][A-Za-z0-9_+.-]{0,99}$',
  description: 'the name of an LVM volume group, such as "bricks"',
});

/**
 * requested: the provider may have created it. attached: it exists, and its server may format it. leaving: it is being removed and is no
 * longer offered. removed: it no longer exists; its name is not used again.
 */
export const providedDiskStates = ['requested', 'attached', 'leaving', 'removed'] as const;

export const ProvidedDisk = Type.Object({
  name: DiskName,
  server: ServerName,
  mountPoint: AbsolutePath,
  sizeBytes: Type.Integer({ minimum: 1 }),
  state: OneOf(providedDiskStates),
  /** When the state last changed, in ms since 1970. */
  changedAt: Type.Integer({ minimum: 0 }),
  /** Identify the disk on its server. At least one is set once it is attached. */
  device: Nullable(PlainPath),
  serial: Nullable(Type.String({ minLength: 1, maxLength: 256 })),
  /** The volume group of a logical volume. Null for other disks. */
  volumeGroup: Nullable(VolumeGroup),
  /** Set if it did not exist before Mortar asked for it, and the provider calls it new. It ends with its first brick. */
  isNew: Type.Optional(Type.Literal(true)),
});
export type ProvidedDisk = Static<typeof ProvidedDisk>;

/** Returns the slot that `disk` is on its server: the permission to format it while it is blank. */
export function slotOfDisk({
  mountPoint,
  device,
  serial,
  sizeBytes,
  isNew,
  changedAt = 0,
}: Pick<ProvidedDisk, 'mountPoint' | 'device' | 'serial' | 'sizeBytes' | 'isNew'> & {
  changedAt?: number;
}): OfferedSlot {
  // Names such as /dev/sdb may belong to another disk after a reboot, so the size must match too. A size alone would match
  // the disks of an operator: without a serial and a device, the slot names no disk and is invalid.
  const needsSize = serial === null && device !== null && !device.startsWith('/dev/disk/by-id/');
  const disk = {
    device,
    serial,
    sizeBytes: needsSize ? sizeBytes : null,
    hasPartition: false,
    // Behind such a name, random data could be those of an operator's encrypted disk.
    ...(isNew && !needsSize && { newSince: changedAt }),
  };
  return { path: mountPoint, mountPoint, disk };
}
