// Exports the slots of an undeclared server as a declaration. A blank disk is reported but left out, because declaring it would format it
// at once.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { DeclaredServer } from '../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredDisk } from '../../../shared/model/declared/declared-disks.ts';
import { whyNoBrickPath } from '../../../shared/model/declared/mount-rules.ts';
import type { RootSlot } from '../../../shared/model/declared/root-slot.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SlotDisk } from '../../../shared/model/report/disk.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';

/** `machine` with all slots that the server of that name offers, and a sentence for each that is left out. */
export function slotsToDeclare(
  machine: DeclaredServer,
  cluster: Cluster,
): { server: DeclaredServer; omissions: string[] } {
  const reported = slotsOfServer(cluster, machine.name).map(({ slot }) => slot);
  const disks: DeclaredDisk[] = [];
  const slots: AbsolutePath[] = [];
  const omissions: string[] = [];
  let root: RootSlot | undefined;
  for (const slot of sortedByText(reported, ({ path }) => path)) {
    if (slot.keepFreePercent !== undefined) {
      root = { path: slot.path, keep_free_percent: slot.keepFreePercent };
      continue;
    }
    const why = whyNotDeclared(slot);
    const disk = slot.disk == null ? null : diskOf(slot.path, slot.disk);
    if (why !== null) omissions.push(`${machine.name}:${slot.path} is left out: ${why}`);
    else if (disk === null) slots.push(slot.path);
    else disks.push(disk);
  }
  const server = {
    ...machine,
    ...(slots.length > 0 && { slots }),
    ...(root && { root_slot: root }),
    ...(disks.length > 0 && { disks }),
  };
  return { server, omissions };
}

function whyNotDeclared({ path, mountPoint, disk, problem }: Slot): string | null {
  const noBricks = whyNoBrickPath(path);
  if (noBricks !== null) return noBricks;
  if (path !== mountPoint)
    return `its disk is mounted on ${mountPoint}, and a declared slot is a mount point itself`;
  if (disk === null) return problem?.sentence ?? 'no data about its disk';
  if (disk === undefined || disk.state === 'mounted' || disk.state === 'unmounted') return null;
  return disk.state === 'refused'
    ? disk.sentence
    : `${disk.sentence}, and would be as soon as it is declared`;
}

/** A path below by-id identifies the disk, else its serial number, else its path and size. */
function diskOf(mount: AbsolutePath, { device, serial, sizeBytes, hasPartition }: SlotDisk): DeclaredDisk {
  const partition = hasPartition ? { partition: true } : {};
  if (device?.startsWith('/dev/disk/by-id/')) return { device, ...partition, mount };
  if (serial !== null) return { serial, ...partition, mount };
  return {
    ...(device === null ? {} : { device }),
    ...(sizeBytes === null ? {} : { size: sizeBytes }),
    ...partition,
    mount,
  };
}
