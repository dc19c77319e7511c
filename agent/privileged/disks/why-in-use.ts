// Finds out what uses a disk: a device built on it, a loop device, a mount, swap or fstab. The kernel's exclusive claim is checked last; it
// also covers mounts in other namespaces, which no table here lists.
import { join } from 'node:path';
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import { unescapeOctal } from '../../../shared/lib/unescape-octal.ts';
import { readTextOrNull } from '../../../shared/runtime/files.ts';
import { type FstabLine, parseFstab } from '../../../shared/runtime/parse-fstab.ts';
import type { DiskEdges } from './disk-edges.ts';
import type { BlockDevice } from './find-block-device.ts';

/** fstab, swaps and similar files have one line per disk. */
const maxTextBytes = 1024 * 1024;

/** What uses disks on this machine, read once for all of them. */
export interface Uses {
  /** Name of the loop device by the path of its file or disk. It does not claim the disk, and the kernel does not list it as a holder. */
  readonly loops: ReadonlyMap<string, string>;
  readonly mounts: MountTable['visible'];
  /** "major:minor" of the devices used for swap. */
  readonly swaps: ReadonlySet<string>;
  /** The lines of fstab, with the number of the device that they name by its path. */
  readonly fstab: readonly (FstabLine & { readonly number: string })[];
}

export async function readUses(edges: DiskEdges): Promise<Uses> {
  const swaps = (await textAt(join(edges.procDirectory, 'swaps'), edges)).split('\n').slice(1);
  const fstab = parseFstab(await textAt(edges.fstabPath, edges));
  return {
    loops: await loopsByFile(edges),
    mounts: (await edges.readMounts()).visible,
    swaps: new Set(
      await Promise.all(swaps.map((line) => numberAt(unescapeOctal(line.split(/\s/, 1).join()), edges))),
    ),
    fstab: await Promise.all(
      fstab.map(async (line) => ({ ...line, number: await numberAt(line.spec, edges) })),
    ),
  };
}

/** Returns one sentence that says what uses the disk; null if it is unused. */
export async function whyInUse(
  device: BlockDevice,
  mountPoint: string,
  edges: DiskEdges,
): Promise<string | null> {
  return whySeenInUse(device, mountPoint, await readUses(edges)) ?? (await whyClaimed(device, edges));
}

/**
 * The same without the kernel's claim, which would hold the disk for a moment. Sufficient for reports. Any line of fstab for `mountPoint`
 * counts, whatever it mounts.
 */
export function whySeenInUse(device: BlockDevice, mountPoint: string | null, uses: Uses): string | null {
  const { path, name, number, holders, partitions } = device;
  const held = [...holders, ...partitions.flatMap((partition) => partition.holders)];
  if (held.length > 0) return `${path} is held by ${held.slice(0, 5).join(', ')}`;
  const paths = [
    path,
    ...[name, ...partitions.map((partition) => partition.name)].map((each) => `/dev/${each}`),
  ];
  const loop = paths.map((each) => uses.loops.get(each)).find((each) => each !== undefined);
  if (loop !== undefined) return `${path} is held by the loop device ${loop}`;
  const numbers = [number, ...partitions.map((partition) => partition.number)];
  const mount = uses.mounts.find(({ deviceNumber }) => numbers.includes(deviceNumber));
  if (mount !== undefined) return `${path} is mounted on ${mount.mountPoint}`;
  if (numbers.some((each) => uses.swaps.has(each))) return `${path} is used for swap`;
  const line = uses.fstab.find((each) => each.where === mountPoint || numbers.includes(each.number));
  if (line === undefined) return null;
  return line.where === mountPoint
    ? `fstab has a line for ${mountPoint}: ${line.spec}`
    : `fstab has a line for ${path}, on ${line.where}`;
}

async function loopsByFile(edges: DiskEdges): Promise<Map<string, string>> {
  const directory = join(edges.sysDirectory, 'block');
  const loops = new Map<string, string>();
  for (const name of await edges.filesystem.readdir(directory)) {
    if (!name.startsWith('loop')) continue;
    loops.set((await textAt(join(directory, name, 'loop/backing_file'), edges)).trim(), name);
  }
  return loops;
}

async function whyClaimed({ path }: BlockDevice, { devices }: DiskEdges): Promise<string | null> {
  switch (await devices.claim(path)) {
    case 'free':
      return null;
    case 'claimed':
      return `${path} is in use by a program, or mounted where it cannot be seen from here`;
    case 'no-medium':
      return `there is no medium in ${path}`;
  }
}

/** Returns "major:minor" of the device at `path`, or another text if there is none. */
async function numberAt(path: string, { devices }: DiskEdges): Promise<string> {
  return path.startsWith('/dev/') ? devices.numberAt(path) : 'no-device';
}

/** Returns '' if the file does not exist: no fstab has no lines, and a detached loop device has no backing file. */
async function textAt(path: string, { filesystem }: DiskEdges): Promise<string> {
  return (await readTextOrNull(filesystem, path, maxTextBytes)) ?? '';
}
