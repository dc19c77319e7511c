// Connects the disk code to the machine: the kernel's device files, and the files that define mounts at boot. Tests use other directories,
// and real or fake programs through runCommand.

import { randomUUID } from 'node:crypto';
import { whyNoBrickPath } from '../../../shared/model/declared/mount-rules.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { DiskDeclaration } from '../../../shared/model/report/disk.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { type Devices, systemDevices } from './devices.ts';

/** A disk declared in agent.toml or the signed bundle, both read by the privileged process. Only these disks may be formatted. */
export interface DeclaredDisk extends DiskDeclaration {
  mountPoint: AbsolutePath;
}

/** A disk whose filesystem has failed or vanished. */
export interface DeadDisk {
  readonly mountPoint: string;
  readonly uuid: string | null;
  /** The devices that it was on. Empty once its bricks are replaced, because new disks then take over these names. */
  readonly devices: readonly { readonly device: string; readonly serial: string | null }[];
}

export interface DiskEdges
  extends Pick<
    HostEdges,
    'runCommand' | 'filesystem' | 'readMounts' | 'procDirectory' | 'fstabPath' | 'unitDirectory'
  > {
  /** Returns all disks that are currently declared. */
  declared(): readonly DeclaredDisk[];
  /** Returns the disks of bricks that have died; none if it is missing. */
  dead?(): Promise<readonly DeadDisk[]>;
  /** Whether the start of a new disk is as at the first call for it; never if this is missing. */
  isUnwritten?(declared: DeclaredDisk, path: string): Promise<boolean>;
  devices: Devices;
  sysDirectory: string;
  /** Directory with udev's data about each device. */
  udevDirectory: string;
  byUuidDirectory: string;
  byIdDirectory: string;
  newUuid(): string;
}

/** The paths on Debian. */
export const systemDisks = {
  devices: systemDevices,
  sysDirectory: '/sys',
  udevDirectory: '/run/udev/data',
  fstabPath: '/etc/fstab',
  unitDirectory: '/etc/systemd/system',
  byUuidDirectory: '/dev/disk/by-uuid',
  byIdDirectory: '/dev/disk/by-id',
  newUuid: randomUUID,
};

/** Returns the disks among `slots`, except those whose slot can never hold a brick; these are not formatted. */
export function disksOf(slots: readonly OfferedSlot[]): DeclaredDisk[] {
  return slots.flatMap(({ mountPoint, disk }) =>
    disk === undefined || whyNoBrickPath(mountPoint) !== null ? [] : [{ mountPoint, ...disk }],
  );
}

/** Returns the declaration of the disk that `wanted` names; null if this server's configuration does not declare it. */
export function findDeclared(
  wanted: Pick<DeclaredDisk, 'mountPoint' | 'device' | 'hasPartition'>,
  { declared }: DiskEdges,
): DeclaredDisk | null {
  const found = declared().find(({ mountPoint }) => mountPoint === wanted.mountPoint);
  if (found?.hasPartition !== wanted.hasPartition) return null;
  return found.device === null || found.device === wanted.device ? found : null;
}
