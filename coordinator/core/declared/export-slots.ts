// Exports the slots that a server offers as a declaration. A blank disk is reported but left out, because declaring it would format it
// at once.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { DeclaredServer } from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredDisk, slotsOf } from '../../../shared/model/declared/declared-disks.ts';
import { whyNoBrickPath } from '../../../shared/model/declared/mount-rules.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { SlotDisk } from '../../../shared/model/report/disk.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';

/** `machine` with all slots that the server of that name offers, if they are `isKept`, and a sentence for each that is left out. */
export function slotsToDeclare(
  machine: DeclaredServer,
  cluster: Cluster,
  isKept: (key: 'slots' | 'disks' | 'root_slot', value: unknown) => boolean = () => true,
): { server: DeclaredServer; omissions: string[] } {
  const declared = new Set(slotsOf(machine).map(({ path }) => path));
  const reported = slotsOfServer(cluster, machine.name).flatMap(({ slot }) =>
    declared.has(slot.path) ? [] : slot,
  );
  const [disks, slots] = [[...(machine.disks ?? [])], [...(machine.slots ?? [])]];
  const omissions: string[] = [];
  let root = machine.root_slot;
  for (const slot of sortedByText(reported, ({ path }) => path)) {
    if (slot.keepFreePercent !== undefined) {
      const offered = { path: slot.path, keep_free_percent: slot.keepFreePercent };
      if (isKept('root_slot', offered)) root ??= offered;
      continue;
    }
    const why = whyNotDeclared(slot);
    const disk = slot.disk == null ? null : diskOf(slot.path, slot.disk);
    if (why !== null) omissions.push(`${machine.name}:${slot.path} is left out: ${why}`);
    else if (disk === null && isKept('slots', slot.path)) slots.push(slot.path);
    else if (disk !== null && isKept('disks', disk)) disks.push(disk);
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
