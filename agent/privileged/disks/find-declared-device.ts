// Finds the block device of a declaration: the one at its path, or the only whole disk with its serial number and size. If two disks match,
// the declaration is ambiguous, unless one of them is mounted at the declared place.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { type DiskDeclaration, hasMarksOf } from '../../../shared/model/report/disk.ts';
import type { DeclaredDisk, DiskEdges } from './disk-edges.ts';
import {
  type BlockDevice,
  type Found,
  findBlockDevice,
  isSerialAttached,
  wholeDisks,
} from './find-block-device.ts';

/** Returns the device that `declared` means, or one sentence that says why there is none. */
export async function findDeclaredDevice(declared: DeclaredDisk, edges: DiskEdges): Promise<Found> {
  const { device, serial } = declared;
  const found = await (device === null ? findByMarks(declared, edges) : findBlockDevice(device, edges));
  if (found.ok || !found.isMissing || serial === null || !(await isSerialAttached(serial, edges)))
    return found;
  const difference = device === null ? 'has another size' : `is not at ${device}`;
  return {
    ok: false,
    sentence: `the disk with the serial number ${serial} is attached, but has failed or ${difference}`,
  };
}

async function findByMarks(declared: DeclaredDisk, edges: DiskEdges): Promise<Found> {
  const fitting = (await wholeDisks(edges)).filter((disk) => hasMarksOf(declared, disk, disk.path));
  const [device, ...others] = fitting;
  if (device === undefined)
    return { ok: false, sentence: `no disk has ${describeMarks(declared)}`, isMissing: true };
  if (others.length === 0) return { ok: true, device };
  const mounted = (await edges.readMounts()).mountAt(declared.mountPoint)?.deviceNumber;
  const used = fitting.find(({ number, partitions }) =>
    [number, ...partitions.map((partition) => partition.number)].includes(mounted ?? ''),
  );
  if (used !== undefined) return { ok: true, device: used };
  const paths = fitting.map(({ path }) => path).join(' and ');
  // The paths to one disk have the same serial number, and so have the namespaces of one NVMe disk.
  const better = declared.serial === null ? 'serial number' : 'path below /dev/disk/by-id';
  return {
    ok: false,
    sentence: `${paths} have ${describeMarks(declared)}: declare the disk by its ${better}`,
  };
}

/** Returns one sentence that says why another declaration could mean `device` too; null if only `declared` does. */
export async function whyDeclaredTwice(
  declared: DeclaredDisk,
  device: BlockDevice,
  edges: DiskEdges,
): Promise<string | null> {
  for (const other of edges.declared()) {
    if (other.mountPoint === declared.mountPoint) continue;
    const isSame =
      other.device === null
        ? !device.isPartition && hasMarksOf(other, device, device.path)
        : (await edges.devices.numberAt(other.device)) === device.number;
    if (isSame)
      return `${device.path} is declared for ${declared.mountPoint} and for ${other.mountPoint} as well`;
  }
  return null;
}

function describeMarks({ serial, sizeBytes }: DiskDeclaration): string {
  const marks = [
    ...(serial === null ? [] : [`the serial number ${serial}`]),
    ...(sizeBytes === null ? [] : [`${formatBytes(sizeBytes)} (${sizeBytes} bytes)`]),
  ];
  return marks.join(' and ');
}
