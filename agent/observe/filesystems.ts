// Reports mounted filesystems that can hold bricks, and filesystems of any type that hold a slot, a brick or glusterd's store. If a
// filesystem is mounted at several places, only the first is listed, unless a slot or a brick is on another.
import { sortedByText } from '../../shared/lib/compare-text.ts';
import { memoize } from '../../shared/lib/memoize.ts';
import { isReadOnly, type MountTable } from '../../shared/lib/mount-table.ts';
import type { Mount } from '../../shared/lib/parse-mountinfo.ts';
import type { AbsolutePath } from '../../shared/model/names.ts';
import type { Brick } from '../../shared/model/report/brick.ts';
import { sectorsIn } from '../../shared/model/report/disk.ts';
import {
  type Filesystem,
  mostFilesystems,
  type SilentFilesystem,
} from '../../shared/model/report/filesystem.ts';
import { glusterdStore } from '../../shared/model/report/gluster.ts';
import { isSnapshotPath } from '../../shared/model/volume/volume-snapshot.ts';
import type { AgentConfig } from '../../shared/protocol/agent-config.ts';
import { describeFailure } from '../../shared/runtime/failures.ts';
import type { OneAtATime } from '../../shared/runtime/one-at-a-time.ts';
import type { Files } from './files.ts';
import type { Mounts, Observer } from './observer.ts';

/** Local filesystems with extended attributes, which Gluster requires. */
export const brickFilesystemTypes: ReadonlySet<string> = new Set(['xfs', 'ext4', 'ext3', 'btrfs', 'zfs']);

/** statfs takes microseconds on a healthy disk, and some seconds if the disk must spin up. */
const statfsLimitMs = 5_000;

/**
 * Creates the observer. A filesystem that hangs does not affect the others. `holders` returns the mount points that hold a slot or a brick.
 */
export function observeFilesystems(
  files: Files,
  mounts: Mounts,
  oneAtATime: OneAtATime,
  holders: (table: MountTable) => ReadonlySet<string>,
): Observer<'filesystems'> {
  return {
    limitMs: 10_000,
    async look() {
      const table = mounts.read();
      const root = table.mountOf('/');
      return Promise.all(
        chooseMounts(table, holders(table)).map(async (mount): Promise<Filesystem | SilentFilesystem> => {
          try {
            const space = await oneAtATime.run(`the filesystem on ${mount.mountPoint}`, statfsLimitMs, () =>
              files.statfs(mount.mountPoint),
            );
            const isRoot = mount.deviceNumber === root.deviceNumber;
            const device = { deviceBytes: deviceBytesOf(files, mount), ...sectorsOf(files, mount) };
            return { ...describeMount(mount), isRoot, ...space, ...device };
          } catch (error) {
            const { mountPoint, device, type } = describeMount(mount);
            return { mountPoint, device, type, error: describeFailure(error).slice(0, 1024) };
          }
        }),
      );
    },
  };
}

/** Size of the disk or partition of a mount in bytes; null if the kernel does not know the device. */
function deviceBytesOf(files: Files, mount: Mount): number | null {
  const text = files.readKernelText(`/sys/dev/block/${mount.deviceNumber}/size`);
  // Always in sectors of 512 bytes, regardless of the device's sector size (Documentation/ABI/stable/sysfs-block).
  const sectors = Number(text?.trim() ?? '');
  return Number.isSafeInteger(sectors) && sectors > 0 ? sectors * 512 : null;
}

/** A partition has the queue of its disk. */
function sectorsOf(files: Files, { deviceNumber }: Mount): Pick<Filesystem, 'sectorBytes'> {
  const read = (up: string) =>
    files.readKernelText(`/sys/dev/block/${deviceNumber}/${up}queue/logical_block_size`);
  return sectorsIn(read('') ?? read('../'));
}

/** Returns the mounts to report, ordered by mount point. If there are too many, mounts that hold a slot or a brick come first. */
export function chooseMounts(table: MountTable, holders: ReadonlySet<string>): Mount[] {
  const devices = new Set<string>();
  const chosen: Mount[] = [];
  const store = table.mountOf(glusterdStore);
  for (const mount of sortedByText(table.visible, (mount) => mount.mountPoint)) {
    if (isSnapshotPath(mount.mountPoint) && !holders.has(mount.mountPoint)) continue;
    // Except on btrfs, a mounted subdirectory is a bind mount, usually for a container.
    const isWhole = mount.root === '/' || mount.type === 'btrfs';
    const isFirst = isWhole && brickFilesystemTypes.has(mount.type) && !devices.has(mount.deviceNumber);
    if (!holders.has(mount.mountPoint) && !isFirst && mount !== store) continue;
    devices.add(mount.deviceNumber);
    if (isReportable(mount.mountPoint)) chosen.push(mount);
  }
  if (chosen.length <= mostFilesystems) return chosen;
  const isHolder = (mount: Mount) => holders.has(mount.mountPoint) || mount === store;
  return chosen.sort((a, b) => Number(isHolder(b)) - Number(isHolder(a))).slice(0, mostFilesystems);
}

/** Mount points with control characters are legal but not used for bricks. */
function isReportable(mountPoint: string): boolean {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it keeps out
  return !/[\u0000-\u001f\u007f]/.test(mountPoint);
}

/**
 * Describes a mount from the table alone. Options are truncated to the limit of a report, because overlay lists all its layers in one of
 * them.
 */
function describeMount(mount: Mount) {
  const options = [...new Set([...mount.options, ...mount.superOptions])];
  return {
    mountPoint: mount.mountPoint as AbsolutePath,
    device: mount.source.slice(0, 4096),
    deviceNumber: mount.deviceNumber,
    type: mount.type.slice(0, 64),
    options: options.slice(0, 128).map((option) => option.slice(0, 256)),
    isReadOnly: isReadOnly(mount),
  };
}

/**
 * Returns the mount points in `table` that hold one of `slots` or `bricks`, which are null if unknown. A slot whose disk is not mounted is left
 * out, because its path would return the numbers of the root filesystem.
 */
export const holdersOf = memoize(findHolders);

function findHolders(
  table: MountTable,
  slots: AgentConfig['slots'],
  bricks: readonly Brick[] | null,
): ReadonlySet<string> {
  const mountPoints = new Set<string>();
  for (const slot of slots) mountPoints.add(slot.mountPoint);
  for (const brick of bricks ?? []) if (brick.mountPoint) mountPoints.add(brick.mountPoint);
  for (const mountPoint of mountPoints) if (!table.mountAt(mountPoint)) mountPoints.delete(mountPoint);
  return mountPoints;
}
