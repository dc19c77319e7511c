// Finds the volumes that fstab mounts at boot and that are not mounted. systemd tries once, often before enough bricks are up, and programs
// then write to the local disk.
import { isAbsolute } from 'node:path';
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import { mostGlusterMounts, type UnmountedLine } from '../../../shared/model/report/gluster-mount.ts';
import { readFirstNames, readTextOrNull, unlessMissing } from '../../../shared/runtime/files.ts';
import { type FstabLine, parseFstab } from '../../../shared/runtime/parse-fstab.ts';
import { glusterType, volumeOfSource } from './gluster-source.ts';
import type { HostEdges } from './host-edges.ts';

const maxFstabBytes = 1024 * 1024;
/** Listing a directory takes milliseconds on a healthy disk. */
export const placeLimitMs = 5_000;

export type FstabEdges = Pick<HostEdges, 'filesystem' | 'fstabPath' | 'oneAtATime' | 'readMounts'>;

export async function readFstab({
  filesystem,
  fstabPath,
}: Pick<HostEdges, 'filesystem' | 'fstabPath'>): Promise<FstabLine[]> {
  return parseFstab((await readTextOrNull(filesystem, fstabPath, maxFstabBytes)) ?? '');
}

/** Returns one line for each mount point, in the order of the file. */
export async function findUnmountedLines(edges: FstabEdges): Promise<UnmountedLine[]> {
  const lines = (await readFstab(edges)).filter(mountsVolumeAtBoot).slice(0, mostGlusterMounts);
  if (lines.length === 0) return [];
  const table = await edges.readMounts();
  const doubted = lines.filter(
    (line) => !hasVolume(line.where, table) && lines.find(({ where }) => where === line.where) === line,
  );
  const found = doubted.map((line) =>
    edges.oneAtATime
      .run(`the mount point ${line.where}`, placeLimitMs, () => inspect(line, table, edges))
      // The path leads into a mount or a disk that fails, which has its own finding.
      .catch(() => []),
  );
  return (await Promise.all(found)).flat();
}

function mountsVolumeAtBoot({ where, type, options }: FstabLine): boolean {
  return (
    (type === 'glusterfs' || type === glusterType) &&
    isAbsolute(where) &&
    options.findLast((option) => option === 'auto' || option === 'noauto') !== 'noauto' &&
    !options.some((option) => /^(x-|comment=)systemd\.automount$/.test(option))
  );
}

function hasVolume(path: string, table: MountTable): boolean {
  return table.mountAt(path)?.type === glusterType;
}

/** The kernel lists a mount under its path without symbolic links. */
async function inspect(
  { spec, where }: FstabLine,
  table: MountTable,
  { filesystem }: FstabEdges,
): Promise<UnmountedLine[]> {
  const real = await unlessMissing(filesystem.realpath(where));
  if (real !== null && hasVolume(real, table)) return [];
  const names = real === null ? [] : await readFirstNames(filesystem, real, 1);
  return [
    {
      mountPoint: where as UnmountedLine['mountPoint'],
      source: spec.slice(0, 1024),
      volume: volumeOfSource(spec) as UnmountedLine['volume'],
      hasFiles: names.length > 0,
    },
  ];
}
