// Finds the block device of a filesystem, and reads its counters. It uses only sysfs, because the agent's /dev has no disks.
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import type { DiskRates } from '../../../shared/model/report/load.ts';

/** Returns a file of the kernel, or '' if it cannot be read. */
export type ReadKernel = (path: string) => string;

export interface CountedDevice {
  readonly name: string;
  /** In sysfs. */
  readonly directory: string;
}

/** The sums since the device appeared. */
export type DiskCounters = DiskRates;

/** Regardless of the device's own sector size. */
const sectorBytes = 512;

/**
 * Null if the filesystem has no block device, like ZFS. A partition stands for its whole disk, because it waits for the other partitions too.
 * A logical volume or an array stands for itself.
 */
export function findCountedDevice({ deviceNumber, source }: Mount, read: ReadKernel): CountedDevice | null {
  // Btrfs has an anonymous number, and one of its devices as the source.
  const own = deviceNumber.startsWith('0:') ? directoryOf(source, read) : `/sys/dev/block/${deviceNumber}`;
  if (own === null) return null;
  const directory = read(`${own}/partition`) === '' ? own : `${own}/..`;
  const name = mappedName(directory, read) || /^DEVNAME=(.+)$/m.exec(read(`${directory}/uevent`))?.[1];
  return name === undefined ? null : { name, directory };
}

function directoryOf(source: string, read: ReadKernel): string | null {
  const [, mapper, name] = /^\/dev\/(mapper\/)?([^/]+)$/.exec(source) ?? [];
  if (name === undefined) return null;
  if (mapper === undefined) return `/sys/class/block/${name}`;
  const mapped = (read('/proc/partitions').match(/\bdm-\d+$/gm) ?? []).map((each) => `/sys/block/${each}`);
  return mapped.find((directory) => mappedName(directory, read) === name) ?? null;
}

function mappedName(directory: string, read: ReadKernel): string {
  return read(`${directory}/dm/name`).trim();
}

/** See Documentation/block/stat.rst of Linux. Null if the device is gone or counts nothing: even mounting it takes some reads. */
export function readDiskCounters({ directory }: CountedDevice, read: ReadKernel): DiskCounters | null {
  const fields = read(`${directory}/stat`).match(/\d+/g) ?? [];
  const at = (index: number): number => Number(fields[index]);
  if (fields.length < 10 || at(0) === 0) return null;
  return {
    reads: at(0),
    readBytes: at(2) * sectorBytes,
    readMs: at(3),
    writes: at(4),
    writeBytes: at(6) * sectorBytes,
    writeMs: at(7),
    busyMs: at(9),
  };
}

/** Null if a counter has fallen: the device was replaced, or one of the times has overflowed its 32 bits. */
export function ratesBetween(before: DiskCounters, now: DiskCounters, seconds: number): DiskRates | null {
  const rates = { ...now };
  for (const key of Object.keys(now) as (keyof DiskCounters)[]) {
    if (now[key] < before[key]) return null;
    rates[key] = (now[key] - before[key]) / seconds;
  }
  return rates;
}
