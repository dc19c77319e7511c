// Estimates the filesystem of a blank disk after formatting, so it can be compared with existing ones. Measured with mkfs.xfs 6.1 and 6.13
// on disks of 320 MiB to 8 TiB. The size is that of the device without the log: 1/2048 of the device, at least 64 MiB and at most 2 GiB. Of
// that, 0.7 % (6.1) to 1.9 % (6.13) is reserved at once for growing trees, plus about 30 MiB on small disks.
import type { SlotDisk } from '../../../../shared/model/report/disk.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import { isBlankDisk, type Slot } from '../../../../shared/model/report/slot.ts';

const mebibyte = 1024 ** 2;
/** The overhead of a GPT: 1 MiB before its only partition, and up to 1 MiB after it. */
const tableBytes = 2 * mebibyte;
const reservedShare = 0.02;
const leastReservedBytes = 32 * mebibyte;

/** The bytes of a device that XFS does not count as its size. */
export function xfsOverheadBytes(deviceBytes: number): number {
  return Math.min(2048 * mebibyte, Math.max(64 * mebibyte, Math.floor(deviceBytes / 2048)));
}

/** The future filesystem of `slot`; null if it is not a blank disk. */
export function filesystemToBe(slot: Slot): Filesystem | null {
  const { disk, mountPoint } = slot;
  if (!isBlankDisk(slot) || disk == null) return null;
  if (disk.device === null || disk.deviceNumber === null || disk.sizeBytes === null) return null;
  const sizeBytes = expectedBytes(disk, disk.sizeBytes);
  const reserved = Math.ceil(sizeBytes * reservedShare) + leastReservedBytes;
  return {
    mountPoint,
    device: disk.device,
    deviceNumber: disk.deviceNumber,
    type: 'xfs',
    options: [],
    isReadOnly: false,
    isRoot: false,
    sizeBytes,
    ...(disk.sectorBytes && { sectorBytes: disk.sectorBytes }),
    freeBytes: Math.max(0, sizeBytes - reserved),
    // Unknown before formatting; 0 means no fixed number.
    inodes: 0,
    inodesFree: 0,
  };
}

function expectedBytes({ hasPartition }: SlotDisk, diskBytes: number): number {
  const deviceBytes = diskBytes - (hasPartition ? tableBytes : 0);
  return Math.max(0, deviceBytes - xfsOverheadBytes(deviceBytes));
}
