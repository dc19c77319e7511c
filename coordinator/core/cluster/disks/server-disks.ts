// The disks that a server reports, and the slots and filesystems on each of them.
import { memoize } from '../../../../shared/lib/memoize.ts';
import { hasSerial } from '../../../../shared/lib/serial-number.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Slot } from '../../../../shared/model/report/slot.ts';
import type { Cluster, ClusterServer, ClusterSlot } from '../cluster.ts';
import { slotsOfServer } from '../cluster-index.ts';

/** Empty if they are unknown. */
export function disksOf({ state }: ClusterServer): readonly SeenDisk[] {
  return seen(state.report.sections.inventory) ?? [];
}

/** The blank disks of `server` that are declared for no slot. */
export function freeDisks(server: ClusterServer, cluster: Cluster): SeenDisk[] {
  const declared = slotsOfServer(cluster, server.name).map(
    ({ slot }) => slot.disk && findDisk(server, slot.disk),
  );
  return disksOf(server).filter((disk) => disk.isBlank === true && !declared.includes(disk));
}

/** The inventory has only the paths in /dev and /dev/disk/by-id, so the serial number stands in for others. */
export function findDisk(
  server: ClusterServer,
  { device, serial }: { readonly device: string | null; readonly serial: string | null },
): SeenDisk | undefined {
  const fitting = disksOf(server).filter(({ serials }) => serial === null || hasSerial(serials, serial));
  const named = fitting.find((disk) => [disk.device, ...disk.links].some((path) => path === device));
  return named ?? (serial !== null && fitting.length === 1 ? fitting[0] : undefined);
}

/** The mount points of `disk` and of the devices that are built on it. */
export function mountsOn(server: ClusterServer, disk: SeenDisk): AbsolutePath[] {
  return stackOn(server, disk).flatMap(({ mountPoints }) => mountPoints);
}

export function slotsOn(server: ClusterServer, disk: SeenDisk, cluster: Cluster): ClusterSlot[] {
  return slotsOfServer(cluster, server.name).filter(({ slot }) => isOn(slot, server, disk));
}

/** The volumes with bricks on `disk`, also outside of slots. */
export function volumesOn(server: ClusterServer, disk: SeenDisk): string[] {
  const mounts = new Set<string | null>(mountsOn(server, disk));
  const bricks = seen(server.state.report.sections.bricks) ?? [];
  return [...new Set(bricks.filter(({ mountPoint }) => mounts.has(mountPoint)).map(({ volume }) => volume))];
}

/** The disks at the bottom of `slot`. With LVM or RAID, it can have several. */
export function disksUnder(server: ClusterServer, slot: Slot): SeenDisk[] {
  return disksOf(server).filter((disk) => !isStacked(server, disk) && isOn(slot, server, disk));
}

/** Whether `disk` is built on other disks, as a logical volume is. */
export function isStacked(server: ClusterServer, { device }: SeenDisk): boolean {
  return stackedAmong(disksOf(server)).has(device);
}

const stackedAmong = memoize((disks: readonly SeenDisk[]): ReadonlyMap<string, SeenDisk> => {
  const names = new Set(disks.flatMap(({ holders = [] }) => holders));
  return new Map(disks.filter(({ device }) => names.has(device)).map((disk) => [disk.device, disk]));
});

function isOn({ mountPoint, disk: declared }: Slot, server: ClusterServer, disk: SeenDisk): boolean {
  // The inventory is older than the slots, so it may lack the mount of a disk that was just formatted.
  const isListed =
    declared?.state === 'mounted' &&
    disksOf(server).some(({ mountPoints }) => mountPoints.includes(mountPoint));
  const awaited = declared == null || isListed ? undefined : findDisk(server, declared);
  return stackOn(server, disk).some((each) => each === awaited || each.mountPoints.includes(mountPoint));
}

function stackOn(server: ClusterServer, disk: SeenDisk): SeenDisk[] {
  const stacked = stackedAmong(disksOf(server));
  // The loop also visits what it adds, each device once.
  const stack = new Set([disk]);
  for (const { holders = [] } of stack)
    for (const above of holders.flatMap((name) => stacked.get(name) ?? [])) stack.add(above);
  return [...stack];
}
