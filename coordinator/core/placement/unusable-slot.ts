// The reasons for which a slot takes no brick of any volume.
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { isBlankDisk, isRootSlot } from '../../../shared/model/report/slot.ts';
import type { ClusterSlot } from '../cluster/cluster.ts';

/** A report lists at most this many entries of a slot. With that many, a name may be taken without being listed. */
const mostEntries = 1000;

export function whyUnusable({
  slot,
  server,
  filesystem,
  isFresh,
  isHanging,
  bricks,
}: ClusterSlot): string | null {
  if (!isFresh) return `${server} is offline`;
  if (slot.problem !== null) return slot.problem.sentence;
  if (isBlankDisk(slot) && bricks.length > 0)
    return `the brick ${bricks[0]?.path} belongs on its disk, which is blank`;
  if (filesystem === null) return `the filesystem at ${slot.mountPoint} is unknown`;
  if (filesystem.isRoot && !isRootSlot(slot)) return 'it is on the root filesystem';
  const around = bricks.find(({ path }) => isWithin(slot.path, path));
  if (around !== undefined) return `it is part of the brick ${around.path}: offer a directory beside it`;
  if (filesystem.isReadOnly) return 'its filesystem is read-only';
  if (isHanging) return 'writes to its filesystem hang';
  if (filesystem.sizeBytes === 0) return 'the size of its filesystem is unknown';
  if (slot.entries === null) return 'its existing entries could not be read';
  if (slot.entries.length >= mostEntries) {
    return `it has ${mostEntries} entries or more, too many to find a free name`;
  }
  return null;
}
