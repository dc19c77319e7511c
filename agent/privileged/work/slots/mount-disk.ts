// Mounts the disk of bricks again: by its unit or its line in fstab, or else as it was last mounted. The step is done only if the bricks are
// on it, because the `volume start force` that follows would turn any directory into a brick.
import { isReadOnly, isWithin } from '../../../../shared/lib/mount-table.ts';
import { mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import { isThere } from '../../../../shared/runtime/files.ts';
import { readBrickAttributes } from '../../brick/read-brick-attributes.ts';
import { changeMounts, describeMountBelow } from '../../disks/change-mounts.ts';
import { judgeFilesystem } from '../../disks/judge-filesystem.ts';
import { findSource, readKnownDisks, readListedDisks } from '../../disks/known-disks.ts';
import { readMountUnit } from '../../disks/mount-unit.ts';
import { readStore } from '../../gluster/read-store.ts';
import { readFstab } from '../../host/fstab-mounts.ts';
import { type Applied, refused, type StepEdges, type Verb } from '../verb.ts';

export const mountDisk: Verb<'mount-disk'> = {
  isDone: async ({ mountPoint }, edges) => (await whyNotBack(mountPoint, edges)) === null,

  async apply({ mountPoint }, edges): Promise<Applied> {
    const mounts = await edges.readMounts();
    const inner = describeMountBelow(mountPoint, mounts);
    if (inner !== null) return refused(inner);
    const bricks = await bricksBelow(mountPoint, edges);
    if (bricks.length === 0) return refused(`no brick of this server is below ${mountPoint}`);
    const mounted = mounts.mountAt(mountPoint);
    if (mounted !== null) {
      if ((await judgeFilesystem(mounted, edges.disks)) !== 'shut-down')
        return refused((await whyNotBack(mountPoint, edges)) ?? `${mountPoint} is mounted already`);
      // The bricks keep it busy until their health check ends them.
      const busy = await changeMounts(['umount', '--no-canonicalize', mountPoint], edges.runCommand);
      if (busy !== null) return { kind: 'busy', message: busy };
    }
    for (const { path } of bricks) {
      if (await isThere(edges.filesystem, `${path}/.glusterfs/00`))
        return refused(`a brick has run in ${path} without its disk, and the mount would hide its files`);
    }
    const problem = (await mount(mountPoint, edges)) ?? (await whyNotBack(mountPoint, edges));
    return problem === null
      ? { kind: 'applied', message: `mounted ${mountPoint}` }
      : { kind: 'failed', message: problem };
  },
};

async function bricksBelow(
  mountPoint: string,
  edges: StepEdges,
): Promise<{ volumeId: string; path: string }[]> {
  const { uuid, volumes } = await readStore(edges, edges.storeDirectory);
  return volumes.flatMap(({ id, bricks }) =>
    bricks
      .filter(({ peer, path }) => peer === uuid && isWithin(path, mountPoint))
      .map(({ path }) => ({ volumeId: id, path })),
  );
}

async function whyNotBack(mountPoint: string, edges: StepEdges): Promise<string | null> {
  const mounted = (await edges.readMounts()).mountAt(mountPoint);
  if (mounted === null) return `nothing is mounted on ${mountPoint}`;
  if (isReadOnly(mounted)) return `${mountPoint} is mounted read-only`;
  for (const { volumeId, path } of await bricksBelow(mountPoint, edges)) {
    const found = await readBrickAttributes(path, edges.runCommand);
    if (found.kind !== 'read' || found.volumeId !== volumeId)
      return `${mounted.source} is mounted on ${mountPoint}, but does not have the brick ${path}`;
  }
  return null;
}

/** Returns null on success, else the reason. */
async function mount(mountPoint: string, edges: StepEdges): Promise<string | null> {
  const { disks, runCommand } = edges;
  if ((await readMountUnit(mountPoint, disks)).kind !== 'none')
    return changeMounts(['systemctl', 'start', mountUnitName(mountPoint)], runCommand);
  if ((await readFstab(disks)).some(({ where }) => where === mountPoint))
    return changeMounts(['mount', '--target', mountPoint], runCommand);
  const known = [...(await readKnownDisks(edges)), ...(await readListedDisks(disks))];
  const disk = known.find((each) => each.mountPoint === mountPoint && each.options !== null);
  if (disk?.options == null)
    return `the disk of ${mountPoint} is unknown: add it to /etc/fstab, and repeat the repair`;
  const source = await findSource(disk, disks);
  if (source === null) return `the filesystem that was on ${disk.device} is missing`;
  const options = ['--types', disk.type, '--options', disk.options.join()];
  return changeMounts(['mount', ...options, '--source', source, '--target', mountPoint], runCommand);
}
