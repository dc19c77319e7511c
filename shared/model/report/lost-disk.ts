// The disk of a brick that cannot reach its files, as its server last knew it.

import { type Static, Type } from 'typebox';
import { mountUnitName } from '../../lib/mount-unit-name.ts';
import { hasSerial, shortSerialOf } from '../../lib/serial-number.ts';
import { AbsolutePath } from '../names.ts';
import { Nullable, OneOf, otherwise } from '../schema.ts';

export const LostDisk = Type.Object({
  /**
   * failed: the kernel has given up its filesystem, which has not worked since. missing: the server no longer has that filesystem.
   * shut-down: as failed, but on a thin volume whose disks can be read, so its pool was probably full. unmounted: no fault is known.
   */
  state: OneOf(['failed', 'missing', 'shut-down', 'unmounted'] as const, otherwise('unmounted')),
  mountPoint: AbsolutePath,
  /** The source of the mount. After a reboot, another disk may have this name. */
  device: Type.String({ maxLength: 4096 }),
  /** Null if the disk has none, or if the device is made of several disks. */
  serial: Nullable(Type.String({ maxLength: 256 })),
});
export type LostDisk = Static<typeof LostDisk>;

/** Whether mounting the disk again is not expected to help. */
export function isDead(disk: LostDisk | undefined): boolean {
  return disk?.state === 'failed' || disk?.state === 'missing';
}

/** Returns `/dev/sdb (serial WD-1)`. */
export function describeDevice({ device, serial }: Pick<LostDisk, 'device' | 'serial'>): string {
  return serial === null ? device : `${device} (serial ${serial})`;
}

/** The file that says that the dead disk of `mountPoint` was released. It lies beside the mount units, where both processes can see it. */
export function vacancyPath(mountPoint: string, unitDirectory = '/etc/systemd/system'): string {
  return `${unitDirectory}/${mountUnitName(mountPoint)}.vacant`;
}

/** A whole disk: all its paths and serial numbers. */
export interface DiskIdentity {
  readonly paths: readonly string[];
  readonly serials: readonly string[];
}

/** Whether `disk` may be the one that was known as `last`. Only serial numbers tell two disks of the same name apart. */
export function mayBeSameDisk(last: Pick<LostDisk, 'device' | 'serial'>, disk: DiskIdentity): boolean {
  const { device, serial } = last;
  if (serial !== null && disk.serials.length > 0)
    return hasSerial(disk.serials.map(shortSerialOf), shortSerialOf(serial));
  return disk.paths.some(
    (path) =>
      device.startsWith(path) &&
      (/\d$/.test(path) ? /^((p|-part)\d+)?$/ : /^((-part)?\d+)?$/).test(device.slice(path.length)),
  );
}

/** Why `device` is not formatted, however blank it looks. */
export function describeSameDisk(device: string, mountPoint: string): string {
  return `${device} may be the damaged or locked disk of the bricks on ${mountPoint}: unlock it, or repair its filesystem with xfs_repair or e2fsck. If it is a new disk, format and mount it yourself as another slot`;
}
