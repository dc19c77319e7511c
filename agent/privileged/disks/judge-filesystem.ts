// Tells whether the kernel has given up a mounted filesystem. XFS then answers every call with EIO, while ext4 and Btrfs refuse changes
// and answer from their caches. Some kernels show that in no mount option.
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { isReadOnly, type MountTable } from '../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { dayMs } from '../../../shared/lib/time.ts';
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
  const hasFailed =
    isForcedReadOnly(mount, await edges.readMounts()) ||
    (await returnsErrors(mount, edges)) ||
    (await refusesWrites(mount, edges));
  if (!hasFailed) return 'working';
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

/** Asks for a write that needs no space and changes nothing: the removal of an attribute that does not exist. */
export async function refusesWrites(
  mount: Mount,
  { runCommand }: Pick<DiskEdges, 'runCommand'>,
): Promise<boolean> {
  if (isReadOnly(mount)) return false;
  const { stderr } = await runCommand({
    file: 'setfattr',
    args: ['-x', 'trusted.mortar-probe', '--', mount.mountPoint],
    // On a frozen filesystem it cannot be killed, and no second one should start.
    timeoutMs: 24 * dayMs,
    maxOutputBytes: 8_192,
  });
  return /: (Input\/output error|Read-only file system)$/m.test(stderr);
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
