// The disks of a simulated machine as devices: their data in /sys and /dev, and the `Devices` edge.
import { basename } from 'node:path';
import type { Devices } from '../../../agent/privileged/disks/devices.ts';
import type { Disk } from './disk.ts';
import type { Machine } from './machine.ts';
import { systemError } from './system-error.ts';

export function deviceNumberOf(deviceId: number): string {
  return `${deviceId >> 8}:${deviceId & 0xff}`;
}

/** Returns the disk that `path` names, by device, by ID, or by the UUID of its filesystem. The ID is the name of the device. */
export function diskAt(machine: Machine, path: string): Disk | null {
  const uuid = /^\/dev\/disk\/by-uuid\/(.+)$/.exec(path)?.[1];
  const device = path.replace('/dev/disk/by-id/', '/dev/');
  return (
    machine.disks.find((disk) => disk.device === device || (disk.uuid === uuid && uuid !== undefined)) ?? null
  );
}

/** Returns a file below /sys; null if it does not exist. */
export function readDeviceText(machine: Machine, path: string): string | null {
  const [, where, name] = /^\/sys\/(?:dev\/block|block)\/([^/]+)\/(size|ro)$/.exec(path) ?? [];
  const disk = machine.disks.find(
    ({ device, deviceId }) => basename(device) === where || deviceNumberOf(deviceId) === where,
  );
  if (!disk) return null;
  return name === 'ro' ? '0\n' : `${Math.floor(disk.deviceBytes / 512)}\n`;
}

/** Resolves a link in the kernel's directories; null for any other path. */
export function realDevicePath(machine: Machine, path: string): string | null {
  const number = /^\/sys\/dev\/block\/([0-9:]+)$/.exec(path)?.[1];
  const disk =
    machine.disks.find(({ deviceId }) => deviceNumberOf(deviceId) === number) ?? diskAt(machine, path);
  if (!disk) return null;
  return number === undefined ? disk.device : `/sys/block/${basename(disk.device)}`;
}

/** Returns the names in a directory below /sys/block; null for any other directory. */
export function deviceNamesIn(machine: Machine, path: string): string[] | null {
  const names = machine.disks.map(({ device }) => basename(device)).sort();
  if (path === '/sys/block') return names;
  const [, name, rest] = /^\/sys\/block\/([^/]+)(\/holders)?$/.exec(path) ?? [];
  if (name === undefined || !names.includes(name)) return null;
  return rest === undefined ? ['holders', 'ro', 'size'] : [];
}

export function createDevices(machine: Machine): Devices {
  const devices = {
    async numberAt(path: string) {
      const disk = diskAt(machine, path);
      return disk ? deviceNumberOf(disk.deviceId) : 'missing';
    },
    async claim(path: string) {
      const disk = diskAt(machine, path);
      return machine.mounts.some((mount) => mount.disk === disk) ? ('claimed' as const) : ('free' as const);
    },
    writerOf: async () => null,
    async read(path: string, from: number, length: number) {
      const disk = diskAt(machine, path);
      if (disk?.state === 'hanging') return new Promise<never>(() => undefined);
      if (disk?.state === 'failed') throw systemError('EIO', path);
      if (!disk?.isHalfMade || from > 0) return zeros.subarray(0, length);
      const bytes = Buffer.alloc(length);
      bytes[superblockProgress] = 1;
      return bytes;
    },
    /** Devices appear without delay here. */
    appears: async (path: string) => diskAt(machine, path) !== null,
  };
  return devices;
}

/** All blank pieces of all disks: they are read millions of times. */
const zeros = Buffer.alloc(1024 ** 2);

/** The position at which XFS marks an incomplete filesystem (struct xfs_dsb). */
const superblockProgress = 126;
