// The files of /proc and /sys that Mortar reads, in the kernel's format, for a simulated machine.
import { deviceNumberOf, readDeviceText } from './block-devices.ts';
import { countOf, readLoadText } from './load-text.ts';
import type { Machine, Process } from './machine.ts';
import { readThinText, thinPartitionsOf } from './thin-pool.ts';

/** Returns the content of a kernel file; null if it does not exist. */
export function readKernelText(machine: Machine, path: string): string | null {
  if (/^\/proc\/(1|self)\/mountinfo$/.test(path)) return mountinfoOf(machine);
  if (path === '/proc/sys/kernel/random/boot_id') return machine.hasBootId ? `${machine.bootedAt}\n` : null;
  if (path === '/proc/partitions') return partitionsOf(machine) + thinPartitionsOf(machine);
  const [, pid, name] = /^\/proc\/([0-9]+)\/(cmdline|stat|comm)$/.exec(path) ?? [];
  const process = pid === undefined ? undefined : machine.processes.get(Number(pid));
  if (process) return processText(machine, process, name as 'cmdline' | 'stat' | 'comm');
  return readDeviceText(machine, path) ?? readThinText(machine, path) ?? readLoadText(machine, path);
}

function partitionsOf({ disks }: Machine): string {
  return disks
    .map(
      ({ deviceId, deviceBytes, device }) => `${deviceNumberOf(deviceId)} ${deviceBytes / 1024} ${device}\n`,
    )
    .join('');
}

function mountinfoOf({ mounts }: Machine): string {
  return mounts
    .map(({ mountPoint, disk, isReadOnly }, index) => {
      const options = isReadOnly ? 'ro,relatime' : 'rw,relatime';
      const superOptions = isReadOnly || disk.state === 'read-only' ? 'ro' : 'rw';
      const parent = mountPoint === '/' ? 1 : 20;
      return `${20 + index} ${parent} ${deviceNumberOf(disk.deviceId)} / ${mountPoint} ${options} - ${disk.type} ${disk.device} ${superOptions}\n`;
    })
    .join('');
}

function processText(
  machine: Machine,
  { pid, words, startedAt }: Process,
  name: 'cmdline' | 'stat' | 'comm',
): string {
  const program = (words[0] ?? '').slice((words[0] ?? '').lastIndexOf('/') + 1);
  switch (name) {
    case 'cmdline':
      return words.map((word) => `${word}\0`).join('');
    case 'comm':
      return `${program}\n`;
    case 'stat':
      return `${pid} (${program}) S 1 ${pid} ${pid} 0 -1 4194624 1925 0 1 0 ${countOf(machine, 6, pid)} 0 0 0 20 0 16 0 ${startedAt} 412921856 4041\n`;
  }
}
