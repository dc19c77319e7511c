// A slot for bricks as configured in the server's agent.toml, or declared in the cluster and sent in a signed bundle. Both processes of an
// agent merge these sources here, and the privileged process applies the same checks to both. PURE.

import { type Static, Type } from 'typebox';
import { isWithin } from '../../lib/mount-table.ts';
import { Compile } from '../compile.ts';
import { whyNoBrickPath, whyNoPlaceForBricks } from '../declared/mount-rules.ts';
import { AbsolutePath } from '../names.ts';
import { DiskDeclaration, PlainPath } from './disk.ts';
import { isRootSlot, KeepFreePercent } from './slot.ts';

export const OfferedSlot = Type.Object({
  path: AbsolutePath,
  /** The mount that is required to use the slot. */
  mountPoint: AbsolutePath,
  disk: Type.Optional(DiskDeclaration),
  /** Permits bricks on the root filesystem. */
  keepFreePercent: Type.Optional(KeepFreePercent),
});
export type OfferedSlot = Static<typeof OfferedSlot>;

/** More than a server has disks. */
export const mostSlots = 256;

export const validPlainPath = Compile(PlainPath);

/**
 * Merges `own` with the slots in `declared` that do not conflict with it, up to the maximum in a report. The server's own file takes
 * precedence for its paths and mount points. A root slot of either source is left out if it overlaps another slot.
 */
export function withDeclared<S extends OfferedSlot>(own: readonly S[], declared: readonly S[]): S[] {
  const taken = new Set(own.flatMap(({ path, mountPoint }) => [path, mountPoint]));
  const others = declared.filter(({ path, mountPoint }) => !taken.has(path) && !taken.has(mountPoint));
  const all = [...own, ...others];
  const disks = all.filter((slot) => !isRootSlot(slot));
  return all
    .filter((slot) => !isRootSlot(slot) || whyNoRootSlot(slot.path, disks) === null)
    .slice(0, mostSlots);
}

/** Returns one sentence about a problem in `slots` that a schema cannot detect, or null. */
export function whyNotOffered(slots: readonly OfferedSlot[]): string | null {
  const paths = new Set<string>();
  const devices = new Set<string>();
  for (const slot of slots) {
    const { path, mountPoint, disk } = slot;
    if (paths.has(path)) return `the slot ${path} is listed twice`;
    paths.add(path);
    if (!isWithin(path, mountPoint)) return `the slot ${path} is not below its mount ${mountPoint}`;
    const noRoot = isRootSlot(slot)
      ? whyNoRootSlot(
          path,
          slots.filter((other) => other !== slot),
        )
      : null;
    if (noRoot !== null) return noRoot;
    if (disk === undefined) continue;
    if (disk.device !== null) {
      if (devices.has(disk.device)) return `the disk ${disk.device} is declared for two slots`;
      devices.add(disk.device);
    }
    const problem = whyNoDisk(path, mountPoint, disk);
    if (problem !== null) return problem;
  }
  return null;
}

/** The same with additional checks for declared slots. They do not apply to a server's own file, whose author can see the server. */
export function whyNotPushed(slots: readonly OfferedSlot[]): string | null {
  for (const { path, mountPoint } of slots.filter((slot) => !isRootSlot(slot))) {
    const why = whyNoPlaceForBricks(mountPoint) ?? whyNoPlaceForBricks(path);
    if (why !== null) return `no bricks can be on ${path}: ${why}`;
    const around = slots.find((other) => other.path !== path && isWithin(path, other.path));
    if (around !== undefined) return `the slot ${path} lies below ${around.path}, another slot`;
  }
  return whyNotOffered(slots);
}

/** Returns why `path` cannot be offered on the root filesystem beside the `others`, in one sentence; null if it can. */
export function whyNoRootSlot(path: string, others: readonly OfferedSlot[]): string | null {
  const why = whyNoPlaceForBricks(path) ?? whyNoBrickPath(path);
  if (why !== null) return `no bricks can be on ${path}: ${why}; choose a directory such as /srv/bricks`;
  const nested = others.find((other) => isWithin(path, other.mountPoint) || isWithin(other.path, path));
  return nested === undefined
    ? null
    : `the root slot ${path} overlaps the slot ${nested.path}; choose another directory, or remove that slot`;
}

function whyNoDisk(path: string, mountPoint: string, disk: DiskDeclaration): string | null {
  const { device, serial, sizeBytes } = disk;
  if (path !== mountPoint) return `the slot ${path} is a whole disk, so it must be its own mount`;
  if (!validPlainPath.Check(path) || path === '/') {
    return `the slot ${path} is a whole disk, so its path may have only letters, digits and . _ + @ -`;
  }
  if (device !== null && (!validPlainPath.Check(device) || !isWithin(device, '/dev'))) {
    return `the disk of the slot ${path} must be a device below /dev, not ${device}`;
  }
  if (serial !== null || sizeBytes !== null || device?.startsWith('/dev/disk/by-id/')) return null;
  // A kernel name can belong to another disk after a reboot, so it is not sufficient to identify a disk for formatting.
  return device === null
    ? `nothing says which disk the slot ${path} is`
    : `the disk ${device} of the slot ${path} may be another one after a reboot; name it by its path below /dev/disk/by-id, or give its serial or size_bytes`;
}
