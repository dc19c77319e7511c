// Whether a disk that Mortar has created may be removed: nothing is mounted from it, and no brick belongs on it.
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/section.ts';
import type { Slot } from '../../../shared/model/slot.ts';
import { bricksOf, type Cluster, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';

/** Why the disk of `mountPoint` must stay, in one sentence; null if it is certainly unused. */
export function whyDiskNeeded(
  cluster: Cluster,
  { server: name, mountPoint }: { readonly server: ServerName; readonly mountPoint: AbsolutePath },
): string | null {
  const server = serverNamed(cluster, name);
  const { filesystems = null, slots = null } = server?.isFresh ? server.state.report.sections : {};
  const isKnown =
    filesystems !== null && seen(filesystems) !== null && slots !== null && seen(slots) !== null;
  if (!isKnown || server?.gluster == null) return `${name} does not report what is on the disk`;
  const unknown = whyVolumesUnknown(cluster, server);
  if (unknown !== null) return `a brick may be on the disk: ${unknown}`;
  for (const volume of cluster.volumes) {
    const found = bricksOf(volume).find(
      ({ server: holder, brick }) => holder?.name === name && isWithin(brick.path, mountPoint),
    );
    if (found !== undefined) return `the brick ${found.brick.path} of ${volume.volume.name} is on the disk`;
  }
  if (!seen(filesystems)?.some((each) => each.mountPoint === mountPoint))
    return whyUsedElsewhere(slotAt(cluster, name, mountPoint)?.slot);
  const unmount = `systemctl disable --now '${mountUnitName(mountPoint)}'`;
  return `the disk is mounted. If nothing on it is needed, unmount it on ${name}: ${unmount}`;
}

/** A refused disk that may exist can be mounted in another place, or hold data that Mortar has not written. */
function whyUsedElsewhere(slot: Slot | undefined): string | null {
  if (slot?.problem?.code === 'unreadable')
    return `the state of the disk is unknown: ${slot.problem.sentence}`;
  return slot?.disk?.state === 'refused' && slot.disk.isMissing !== true
    ? `the disk may be in use: ${slot.disk.sentence}. If it is not needed, delete it at the provider first`
    : null;
}
