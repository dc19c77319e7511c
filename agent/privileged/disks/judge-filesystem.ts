// Tells whether the kernel has given up a mounted filesystem. XFS then answers every call with EIO, while ext4 and Btrfs turn read-only and
// answer from their caches. Nothing is written.
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { isReadOnly, type MountTable } from '../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { readFirstNames } from '../../../shared/runtime/files.ts';
import { readBrickAttributes } from '../brick/read-brick-attributes.ts';
import { readDeviceStack } from './device-stack.ts';
import type { DiskEdges } from './disk-edges.ts';
import type { BlockDevice } from './find-block-device.ts';
import { expectReadable } from './read-signatures.ts';

/** See `LostDisk` for the states. */
export async function judgeFilesystem(
  mount: Mount,
  edges: DiskEdges,
): Promise<'working' | 'failed' | 'shut-down'> {
  if (!isForcedReadOnly(mount, await edges.readMounts()) && !(await returnsErrors(mount, edges)))
    return 'working';
  const { disks, isThin } = await readDeviceStack(mount.source, edges);
  if (!isThin) return 'failed';
  for (const disk of disks) if (!(await isReadable(disk, edges))) return 'failed';
  return 'shut-down';
}

/** An operator's `ro` also shows in the options of one mount of the filesystem, the kernel's only in those of the filesystem itself. */
export function isForcedReadOnly(mount: Mount, { visible }: MountTable): boolean {
  if (!/^(ext[34]|btrfs)$/.test(mount.type) || !isReadOnly(mount)) return false;
  const suspects = mount.superOptions.includes('ro')
    ? visible.filter(({ source }) => source === mount.source)
    : [mount];
  return !suspects.some(({ options }) => options.includes('ro'));
}

async function returnsErrors({ mountPoint }: Mount, { filesystem, runCommand }: DiskEdges): Promise<boolean> {
  // A program goes first, because a hanging disk would block a thread of this process forever.
  if ((await readBrickAttributes(mountPoint, runCommand)).kind !== 'unknown') return false;
  return readFirstNames(filesystem, mountPoint, 1).then(
    () => false,
    (error) => systemCodeOf(error) === 'EIO',
  );
}

async function isReadable(disk: BlockDevice | null, { devices }: DiskEdges): Promise<boolean> {
  if (disk === null || disk.sizeBytes === 0) return false;
  return expectReadable(disk, devices).then(
    () => true,
    () => false,
  );
}
