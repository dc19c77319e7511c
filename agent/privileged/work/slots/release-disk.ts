// Frees the mount point of a dead disk. Its line in fstab or its unit would delay or stop the next boot, so the line becomes a comment and
// the unit is renamed. The mark of the vacancy is written last: until then, each part can be repeated.
import { mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import { whyNoPlaceForBricks } from '../../../../shared/model/declared/mount-rules.ts';
import { vacancyPath } from '../../../../shared/model/report/lost-disk.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { isThere, readFileBytes, unlessMissing, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { parseFstab } from '../../../../shared/runtime/parse-fstab.ts';
import { changeMounts, describeMountBelow } from '../../disks/change-mounts.ts';
import type { DiskEdges } from '../../disks/disk-edges.ts';
import { judgeFilesystem } from '../../disks/judge-filesystem.ts';
import { readMountUnit } from '../../disks/mount-unit.ts';
import { createSystemctl } from '../../host/systemctl.ts';
import { type Applied, refused, type Verb } from '../verb.ts';

const maxFstabBytes = 1024 * 1024;

export const releaseDisk: Verb<'release-disk'> = {
  async isDone({ mountPoint }, { disks }) {
    if ((await disks.readMounts()).mountAt(mountPoint) !== null) return false;
    return isThere(disks.filesystem, vacancyPath(mountPoint, disks.unitDirectory));
  },

  async apply({ mountPoint }, { disks }): Promise<Applied> {
    const mounts = await disks.readMounts();
    const mount = mounts.mountAt(mountPoint);
    if (mount !== null && (await judgeFilesystem(mount, disks)) !== 'failed')
      return refused(`${mount.source} is mounted on ${mountPoint}, and has not failed`);
    const noPlace = whyNoPlaceForBricks(mountPoint);
    if (noPlace !== null) return refused(`${mountPoint} is not released: ${noPlace}`);
    const inner = describeMountBelow(mountPoint, mounts);
    if (inner !== null) return refused(inner);
    const problem = await release(mountPoint, mount !== null, disks).catch(describeFailure);
    if (problem !== null) return { kind: 'failed', message: problem };
    return { kind: 'applied', message: `released the disk of ${mountPoint}` };
  },
};

/** Returns null on success, else the reason. */
async function release(mountPoint: string, isMounted: boolean, disks: DiskEdges): Promise<string | null> {
  const { filesystem, runCommand, unitDirectory } = disks;
  await commentOut(mountPoint, disks);
  // Lazily, because a brick process that is shared or has no health check keeps its files open.
  const unmount = ['umount', '--lazy', '--no-canonicalize', mountPoint] as const;
  const problem =
    (isMounted ? await changeMounts(unmount, runCommand) : null) ??
    (await retireUnit(mountPoint, disks)) ??
    (await createSystemctl(runCommand).run('daemon-reload'));
  if (problem !== null) return problem;
  const text = `Mortar has released the dead disk of ${mountPoint}. It deletes this file when bricks are there again.\n`;
  await writeFileDurably(filesystem, vacancyPath(mountPoint, unitDirectory), text, { mode: 0o644 });
  return null;
}

/** Latin-1 keeps the bytes of all other lines, whatever their encoding. */
async function commentOut(mountPoint: string, { filesystem, fstabPath }: DiskEdges): Promise<void> {
  const path = await unlessMissing(filesystem.realpath(fstabPath));
  if (path === null) return;
  const read = async () =>
    (await readFileBytes(filesystem, path, { maxBytes: maxFstabBytes })).toString('latin1');
  const before = await read();
  const after = before.replaceAll(/^.+$/gm, (line) => {
    const [entry] = parseFstab(Buffer.from(line, 'latin1').toString());
    return entry?.where === mountPoint ? `# Dead disk, released by Mortar: ${line}` : line;
  });
  if (after === before) return;
  const mode = (await filesystem.lstat(path)).mode & 0o777;
  const mayReplace = async () => (await read()) === before;
  await writeFileDurably(filesystem, path, Buffer.from(after, 'latin1'), { mode, mayReplace });
}

async function retireUnit(mountPoint: string, disks: DiskEdges): Promise<string | null> {
  const unit = await readMountUnit(mountPoint, disks);
  if (unit.kind === 'none') return null;
  const problem = await createSystemctl(disks.runCommand).run(
    'disable',
    '--no-reload',
    mountUnitName(mountPoint),
  );
  // Disabling deletes a unit that is only a link.
  if (problem === null) await unlessMissing(disks.filesystem.rename(unit.path, `${unit.path}.released`));
  return problem;
}
