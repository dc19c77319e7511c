// Reads memory and CPU time from those files of /proc that all users may read, and that do not block while a process hangs on its disk.
import type { Load, ProcessLoad } from '../../../shared/model/report/load.ts';
import type { ReadKernel } from './disk-counters.ts';

export interface ProcessCounters extends Pick<ProcessLoad, 'start' | 'memoryBytes'> {
  /** Of all threads, in hundredths of a second. */
  readonly cpuTicks: number;
}

/** See proc_pid_stat(5). Null if the process has ended, or if another program has its PID. */
export function readProcessCounters(pid: number, read: ReadKernel): ProcessCounters | null {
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

export function readHostMemory(read: ReadKernel): Load['memory'] {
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
