// The counters of disks and processes on a simulated machine. They show light work that rises and falls, independent of the files.
import { deviceNumberOf } from './block-devices.ts';
import type { Machine } from './machine.ts';

/** Returns the content of a kernel file with such counters; null for other files. */
export function readLoadText(machine: Machine, path: string): string | null {
  if (path === '/proc/uptime') return `${machine.clock.elapsed() / 1000} 0\n`;
  if (path === '/proc/meminfo') return 'MemTotal: 16777216 kB\nMemAvailable: 12582912 kB\n';
  const [, pid] = /^\/proc\/(\d+)\/status$/.exec(path) ?? [];
  if (machine.processes.has(Number(pid))) return `VmRSS:\t${80_000 + (Number(pid) % 16) * 4_000} kB\n`;
  const [, number, file] = /^\/sys\/dev\/block\/([\d:]+)\/(uevent|stat)$/.exec(path) ?? [];
  const disk = number && machine.disks.find(({ deviceId }) => deviceNumberOf(deviceId) === number);
  if (!disk) return null;
  if (file === 'uevent') return `DEVNAME=${disk.device.slice('/dev/'.length)}\n`;
  const perSecond = [40, 0, 10_000, 120, 25, 0, 6_000, 150, 0, 180, 270];
  return `${perSecond.map((rate) => countOf(machine, rate, disk.deviceId)).join(' ')}\n`;
}

/** A counter that grows by `perSecond` on average. */
export function countOf({ clock, name }: Machine, perSecond: number, phase: number): number {
  const seconds = clock.elapsed() / 1000;
  const wave = 1 + Math.sin(seconds / 120 + phase + name.charCodeAt(name.length - 1));
  return Math.ceil(perSecond * (seconds + 60 * wave));
}
