// The disk of a brick that cannot reach its files, as its server last knew it.
import { type Static, Type } from 'typebox';
import { mountUnitName } from '../../lib/mount-unit-name.ts';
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
