// Whether a disk that Mortar has created may be removed: nothing is mounted from it, and no brick belongs on it.
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { mostFilesystems } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { bricksOf, type Cluster, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { whyOriginalDiskNeeded } from '../hazards/original-disk-needed.ts';

interface DiskOnServer {
  readonly server: ServerName;
  readonly mountPoint: AbsolutePath;
}

/** Why the disk of `mountPoint` must stay, in one sentence; null if it is certainly unused. */
export function whyDiskNeeded(cluster: Cluster, place: DiskOnServer): string | null {
  const why = whyMayHoldData(cluster, place);
  if (why !== null || !isMounted(cluster, place)) return why;
  const unmount = `systemctl disable --now '${mountUnitName(place.mountPoint)}'`;
  return `the disk is mounted. If nothing on it is needed, unmount it on ${place.server}: ${unmount}`;
}

/** Why the disk of `mountPoint` has or may have a brick or foreign data; null if its removal may be advised. */
export function whyMayHoldData(cluster: Cluster, place: DiskOnServer): string | null {
  const { server: name, mountPoint } = place;
  const unknown = whyDisksUnknown(cluster, name);
  if (unknown !== null) return unknown;
  for (const volume of cluster.volumes) {
    const found = bricksOf(volume).find(
      ({ server: holder, brick }) => holder?.name === name && isWithin(brick.path, mountPoint),
    );
    if (found !== undefined) return `the brick ${found.brick.path} of ${volume.volume.name} is on the disk`;
  }
  const slot = slotAt(cluster, name, mountPoint)?.slot;
  if (slot?.problem?.code === 'unreadable')
    return `the state of the disk is unknown: ${slot.problem.sentence}`;
  return whyOriginalDiskNeeded(cluster, name) ?? (isMounted(cluster, place) ? null : whyUsedElsewhere(slot));
}

/** Why the use of the disks of the server called `name` is unknown; null if all of it was read. A full list may lack entries. */
export function whyDisksUnknown(cluster: Cluster, name: string): string | null {
  const server = serverNamed(cluster, name);
  const sections = server?.isFresh ? server.state.report.sections : undefined;
  const filesystems = seen(sections?.filesystems);
  const isKnown =
    filesystems !== null && filesystems.length < mostFilesystems && seen(sections?.slots) !== null;
  if (!isKnown || server?.gluster == null) return `${name} does not report what is on the disk`;
  const unknown = whyVolumesUnknown(cluster, server);
  return unknown === null ? null : `a brick may be on the disk: ${unknown}`;
}

function isMounted(cluster: Cluster, { server, mountPoint }: DiskOnServer): boolean {
  const filesystems = seen(serverNamed(cluster, server)?.state.report.sections.filesystems);
  // The two sections are read at different times.
  return (
    filesystems?.some((each) => each.mountPoint === mountPoint) === true ||
    slotAt(cluster, server, mountPoint)?.slot.disk?.state === 'mounted'
  );
}

/** A refused disk that may exist can be mounted in another place, or hold data that Mortar has not written. */
function whyUsedElsewhere(slot: Slot | undefined): string | null {
  return slot?.disk?.state === 'refused' && slot.disk.isMissing !== true
    ? `the disk may be in use: ${slot.disk.sentence}. If it is not needed, delete it at the provider first`
    : null;
}
