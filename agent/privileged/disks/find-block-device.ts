// Describes a block device from /sys: number, size, serial number, partitions and holders. The device itself is not read.
import { basename, join } from 'node:path';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { hasSerial } from '../../../shared/lib/serial-number.ts';
import { sectorsIn } from '../../../shared/model/report/disk.ts';
import { readTextFile, unlessMissing } from '../../../shared/runtime/files.ts';
import type { DiskEdges } from './disk-edges.ts';

type DeviceEdges = Pick<DiskEdges, 'devices' | 'filesystem' | 'sysDirectory' | 'udevDirectory'>;

export interface BlockDevice {
  /** With symbolic links resolved. */
  path: string;
  /** The kernel's name, such as sdb. */
  name: string;
  /** "major:minor" */
  number: string;
  sizeBytes: number;
  /** Missing for 512. */
  sectorBytes?: number;
  isReadOnly: boolean;
  isPartition: boolean;
  /** False for partitions and for devices of the device mapper, such as LVM, multipath and dm-crypt. */
  canHavePartitions: boolean;
  /** All serial numbers that the disk or udev reports. */
  serials: string[];
  /** Devices built on it, such as dm-0 or md1. */
  holders: string[];
  partitions: { number: string; name: string; index: number; holders: string[] }[];
}

export type Found = { ok: true; device: BlockDevice } | { ok: false; sentence: string; isMissing?: true };

/** These files of /sys and udev contain one or a few lines. */
const maxTextBytes = 64 * 1024;
/** The limit of the report's field. */
const maxSerialChars = 256;

/** Returns the block device at `path`, or one sentence that says why there is none. */
export async function findBlockDevice(path: string, edges: DeviceEdges): Promise<Found> {
  const number = await edges.devices.numberAt(path);
  if (number === 'missing') return { ok: false, sentence: `there is no ${path}`, isMissing: true };
  if (number === 'no-device') return { ok: false, sentence: `${path} is not a block device` };
  const directory = await unlessMissing(
    edges.filesystem.realpath(join(edges.sysDirectory, 'dev/block', number)),
  );
  if (directory === null)
    return { ok: false, sentence: `the kernel knows no disk ${number}, which ${path} is`, isMissing: true };
  const isPartition = (await textAt(join(directory, 'partition'), edges)) !== '';
  const sectors = Number(await textAt(join(directory, 'size'), edges));
  return {
    ok: true,
    device: {
      path: await edges.filesystem.realpath(path),
      name: basename(directory),
      number,
      // Always in sectors of 512 bytes, regardless of the device's sector size.
      sizeBytes: Number.isSafeInteger(sectors) ? sectors * 512 : 0,
      ...sectorsIn(
        await textAt(join(directory, isPartition ? '..' : '.', 'queue/logical_block_size'), edges),
      ),
      isReadOnly: (await textAt(join(directory, 'ro'), edges)) === '1',
      isPartition,
      // The kernel's limit for the disk itself and its partitions together.
      canHavePartitions: !isPartition && (await textAt(join(directory, 'ext_range'), edges)) !== '1',
      serials: await serialsOf(directory, number, edges),
      holders: await namesIn(join(directory, 'holders'), edges),
      partitions: await partitionsOf(directory, edges),
    },
  };
}

/** virtio and NVMe provide it in /sys, SCSI in page 0x80 after four bytes, and udev collects all of them. */
async function serialsOf(directory: string, number: string, edges: DeviceEdges): Promise<string[]> {
  const page80 = await textAt(join(directory, 'device/vpd_pg80'), edges);
  const udev = await textAt(join(edges.udevDirectory, `b${number}`), edges);
  const serials = [
    await textAt(join(directory, 'serial'), edges),
    await textAt(join(directory, 'device/serial'), edges),
    page80.slice(4).trim(),
    ...['ID_SERIAL_SHORT', 'ID_SCSI_SERIAL', 'ID_SERIAL'].map(
      (key) => new RegExp(`^E:${key}=(.*)$`, 'm').exec(udev)?.[1]?.trim() ?? '',
    ),
  ];
  return [...new Set(serials)].filter((serial) => serial !== '' && serial.length <= maxSerialChars);
}

async function partitionsOf(directory: string, edges: DeviceEdges): Promise<BlockDevice['partitions']> {
  const partitions: BlockDevice['partitions'] = [];
  // The kernel names partitions after their disk: sda1, nvme0n1p1.
  const names = (await namesIn(directory, edges)).filter((name) => name.startsWith(basename(directory)));
  for (const name of names) {
    const index = Number(await textAt(join(directory, name, 'partition'), edges));
    if (!Number.isSafeInteger(index) || index < 1) continue;
    const number = await textAt(join(directory, name, 'dev'), edges);
    partitions.push({ name, number, index, holders: await namesIn(join(directory, name, 'holders'), edges) });
  }
  return partitions.sort((one, other) => one.index - other.index);
}

async function namesIn(directory: string, edges: DeviceEdges): Promise<string[]> {
  try {
    return (await edges.filesystem.readdir(directory)).sort();
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return [];
    throw error;
  }
}

/** Returns the content of a small file, or '' if it does not exist. Values unknown to the kernel cannot match a declaration. */
export async function textAt(path: string, { filesystem }: Pick<DiskEdges, 'filesystem'>): Promise<string> {
  return (await readTextFile(filesystem, path, { maxBytes: maxTextBytes }).catch(() => '')).trim();
}

/** Returns the disks that have a node in /dev and a medium, sorted by path. */
export async function wholeDisks(edges: DeviceEdges): Promise<BlockDevice[]> {
  const disks: BlockDevice[] = [];
  for (const name of await edges.filesystem.readdir(`${edges.sysDirectory}/block`)) {
    // The kernel writes slashes in names such as cciss/c0d0 as "!".
    const found = await findBlockDevice(`/dev/${name.replaceAll('!', '/')}`, edges);
    if (found.ok && found.device.sizeBytes > 0) disks.push(found.device);
  }
  return sortedByText(disks, ({ path }) => path);
}

/** Whether the kernel has a disk with that serial number. Unlike in `wholeDisks`, a failed disk without a size or a node counts too. */
export async function isSerialAttached(serial: string, edges: DeviceEdges): Promise<boolean> {
  for (const name of await edges.filesystem.readdir(`${edges.sysDirectory}/block`)) {
    const directory = join(edges.sysDirectory, 'block', name);
    const serials = await serialsOf(directory, await textAt(join(directory, 'dev'), edges), edges);
    if (hasSerial(serials, serial)) return true;
  }
  return false;
}
