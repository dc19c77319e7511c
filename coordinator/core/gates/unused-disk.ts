// Whether a disk that Mortar has created may be removed: nothing is mounted from it, and no brick belongs on it.
import { isWithin } from '../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../shared/lib/mount-unit-name.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/section.ts';
import { bricksOf, type Cluster, serverNamed } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unread.ts';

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
  if (!seen(filesystems)?.some((each) => each.mountPoint === mountPoint)) return null;
  const unmount = `systemctl disable --now '${mountUnitName(mountPoint)}'`;
  return `the disk is mounted. If nothing on it is needed, unmount it on ${name}: ${unmount}`;
}
