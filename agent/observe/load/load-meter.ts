// Measures the disks of the bricks, and the processes of bricks and mounts. A sample reads one file in the kernel's memory for each disk and
// two for each process, and only the counters of the last one are kept.
import { keepLast } from '../../../shared/lib/memoize.ts';
import type { MountTable } from '../../../shared/lib/mount-table.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import type { GlusterMount } from '../../../shared/model/report/gluster-mount.ts';
import type { DiskLoad, Load, ProcessLoad } from '../../../shared/model/report/load.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { tryOrNull } from '../../../shared/runtime/failures.ts';
import type { Sources } from '../observer.ts';
import {
  type CountedDevice,
  type DiskCounters,
  findCountedDevice,
  type ReadKernel,
  ratesBetween,
  readDiskCounters,
} from './disk-counters.ts';

interface BrickDisk extends CountedDevice {
  readonly mountPoints: AbsolutePath[];
}

/** Returns a function that measures the load since its last call. The result is null on a host without bricks and mounts. */
export function createLoadMeter({
  files,
  mounts,
  sections,
}: Pick<Sources, 'files' | 'mounts' | 'sections'>): () => Load | null {
  const read: ReadKernel = (path) => tryOrNull(() => files.readKernelText(path)) ?? '';
  const disksAt = keepLast((table: MountTable | null, ...places: (AbsolutePath | null)[]) =>
    findDisks(table, places, read),
  );
  let bricks: readonly Brick[] = [];
  let clients: readonly GlusterMount[] = [];
  let lastUptime = 0;
  let lastDisks = new Map<string, DiskCounters | null>();
  let lastProcesses = new Map<number, ProcessCounters>();

  function measureDisks(seconds: number): DiskLoad[] {
    const known = lastDisks;
    lastDisks = new Map();
    return disksAt(mounts.newest(), ...new Set(bricks.map(({ mountPoint }) => mountPoint))).map((disk) => {
      const before = known.get(disk.name);
      const now = readDiskCounters(disk, read);
      lastDisks.set(disk.name, now);
      const rates = before && now ? ratesBetween(before, now, seconds) : null;
      return { device: disk.name, mountPoints: disk.mountPoints, rates };
    });
  }

  function measureProcesses(seconds: number): ProcessLoad[] {
    const known = lastProcesses;
    lastProcesses = new Map();
    const pids = [...bricks, ...clients.map(({ connections }) => connections)].flatMap(
      (each) => each?.pid ?? [],
    );
    return [...new Set(pids)].flatMap((pid) => {
      const before = known.get(pid);
      const now = readProcessCounters(pid, read);
      if (now === null) return [];
      lastProcesses.set(pid, now);
      const cpuPercent =
        before?.start === now.start ? Math.max(0, now.cpuTicks - before.cpuTicks) / seconds : null;
      return { pid, start: now.start, memoryBytes: now.memoryBytes, cpuPercent };
    });
  }

  return () => {
    // A section can time out on an overloaded host. A sample without its disks and processes would end their history.
    bricks = seen(sections().bricks) ?? bricks;
    clients = seen(sections().mounts) ?? clients;
    if (bricks.length + clients.length === 0) return null;
    const uptime = Number.parseFloat(read('/proc/uptime'));
    const seconds = uptime - lastUptime;
    if (!(seconds > 0)) return null;
    lastUptime = uptime;
    return {
      disks: measureDisks(seconds),
      processes: measureProcesses(seconds),
      memory: readHostMemory(read),
    };
  };
}

function findDisks(
  table: MountTable | null,
  places: readonly (AbsolutePath | null)[],
  read: ReadKernel,
): BrickDisk[] {
  const disks = new Map<string, BrickDisk>();
  for (const place of places.filter((each) => each !== null)) {
    const mount = table?.mountAt(place);
    const device = mount && findCountedDevice(mount, read);
    if (device)
      disks.set(device.name, {
        ...device,
        mountPoints: [...(disks.get(device.name)?.mountPoints ?? []), place],
      });
  }
  return [...disks.values()];
}

interface ProcessCounters extends Pick<ProcessLoad, 'start' | 'memoryBytes'> {
  /** Of all threads, in hundredths of a second. */
  readonly cpuTicks: number;
}

/**
 * Reads memory and CPU time from those files of /proc that all users may read, and that do not block while a process hangs on its disk. See
 * proc_pid_stat(5). Null if the process has ended, or if another program has its PID.
 */
function readProcessCounters(pid: number, read: ReadKernel): ProcessCounters | null {
  const fields = read(`/proc/${pid}/stat`).split(' ', 22);
  if (fields[1] !== '(glusterfsd)' && fields[1] !== '(glusterfs)') return null;
  const status = read(`/proc/${pid}/status`);
  const residentBytes = bytesIn(status, /^VmRSS:\s+(\d+)/m);
  if (residentBytes === null) return null;
  return {
    start: Number(fields[21]),
    cpuTicks: Number(fields[13]) + Number(fields[14]),
    // Leaked memory is never used again, so it is swapped out first.
    memoryBytes: residentBytes + (bytesIn(status, /^VmSwap:\s+(\d+)/m) ?? 0),
  };
}

function readHostMemory(read: ReadKernel): Load['memory'] {
  const text = read('/proc/meminfo');
  const totalBytes = bytesIn(text, /^MemTotal:\s+(\d+)/m);
  const availableBytes = bytesIn(text, /^MemAvailable:\s+(\d+)/m);
  if (totalBytes === null || availableBytes === null) return null;
  return { totalBytes, availableBytes: availableBytes + (bytesIn(text, /^SwapFree:\s+(\d+)/m) ?? 0) };
}

function bytesIn(text: string, kibibytes: RegExp): number | null {
  const found = kibibytes.exec(text);
  return found && Number(found[1]) * 1024;
}
