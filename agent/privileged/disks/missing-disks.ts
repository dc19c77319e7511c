// Tells a directory that belongs on the root filesystem from one below an unmounted disk. Its content cannot: `reset-brick … force` builds a
// complete brick there.
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { OfferedSlot } from '../../../shared/model/report/offered-slot.ts';
import { missingDiskOf } from '../../../shared/model/report/slot.ts';
import { readFstab } from '../host/fstab-mounts.ts';
import type { DiskEdges } from './disk-edges.ts';

export interface PlaceEdges {
  disks: DiskEdges;
  slots(): readonly OfferedSlot[];
}

/** `path` must be on the root filesystem. */
export async function findMissingDisk(
  path: string,
  { slots, disks }: PlaceEdges,
): Promise<AbsolutePath | null> {
  return missingDiskOf(path, slots(), await readFstab(disks));
}

export async function markMissingDisks(bricks: Brick[], { slots, disks }: PlaceEdges): Promise<Brick[]> {
  if (bricks.every(({ mountPoint }) => mountPoint !== '/')) return bricks;
  const fstab = await readFstab(disks);
  return bricks.map((brick) => {
    const missingDisk = brick.mountPoint === '/' ? missingDiskOf(brick.path, slots(), fstab) : null;
    return missingDisk === null ? brick : { ...brick, missingDisk };
  });
}
