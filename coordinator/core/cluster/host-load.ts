// The newest load of a host with its recent history. It is no part of the `Cluster`, so a sample invalidates no cached conclusion.
import { minuteMs } from '../../../shared/lib/time.ts';
import type { DiskLoad, DiskRates, Load, ProcessLoad } from '../../../shared/model/report/load.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type RecentMeans, withSample } from '../forecast/recent-means.ts';
import type { ClusterServer } from './cluster.ts';

export interface TrackedDisk extends DiskLoad {
  readonly recent: RecentMeans<keyof DiskRates>;
}

export interface TrackedProcess extends ProcessLoad {
  readonly recent: RecentMeans<'memoryBytes' | 'cpuPercent'>;
}

export interface HostLoad extends Pick<Load, 'memory'> {
  readonly at: number;
  readonly disks: readonly TrackedDisk[];
  readonly processes: readonly TrackedProcess[];
}

/** By the name of the host. */
export type HostLoads = ReadonlyMap<string, HostLoad>;

/** What a process serves. With multiplexing, that is several bricks. */
export interface Duty {
  readonly kind: 'brick' | 'mount';
  readonly paths: string[];
  readonly volumes: string[];
}

/** Four samples. */
const freshLoadMs = minuteMs;

/** Adds a sample. The history of a disk or process ends with it. */
export function withLoad(before: HostLoad | undefined, load: Load, at: number): HostLoad {
  const disks = new Map(before?.disks.map(({ device, recent }) => [device, recent]));
  const processes = new Map(before?.processes.map((each) => [each.pid, each]));
  return {
    at,
    memory: load.memory,
    disks: load.disks.map(({ device, mountPoints, rates }) => {
      const recent = disks.get(device) ?? {};
      return {
        device,
        mountPoints,
        rates,
        recent: rates === null ? recent : withSample(recent, knownRates(rates), at),
      };
    }),
    processes: load.processes.map(({ pid, start, memoryBytes, cpuPercent }) => {
      const known = processes.get(pid);
      const past = known?.start === start ? known.recent : {};
      const recent = cpuPercent === null ? past : withSample(past, { memoryBytes, cpuPercent }, at);
      return { pid, start, memoryBytes, cpuPercent, recent };
    }),
  };
}

/** Further fields of a newer agent get no history. */
function knownRates({ reads, readBytes, readMs, writes, writeBytes, writeMs, busyMs }: DiskRates): DiskRates {
  return { reads, readBytes, readMs, writes, writeBytes, writeMs, busyMs };
}

/** Null if the host is offline or has sent no recent sample. */
export function currentLoad(
  loads: HostLoads | undefined,
  { name, isFresh }: ClusterServer,
  now: number,
): HostLoad | null {
  const load = loads?.get(name);
  return isFresh && load !== undefined && Math.abs(now - load.at) <= freshLoadMs ? load : null;
}

/** The duties of the processes of a host, by PID. */
export function dutiesOn({ bricks, state }: ClusterServer): ReadonlyMap<number, Duty> {
  const duties = new Map<number, Duty>();
  for (const [pid, served] of Map.groupBy(bricks, (brick) => brick.pid)) {
    const volumes = [...new Set(served.map(({ volume }) => volume))];
    if (pid !== null)
      duties.set(pid, { kind: 'brick', paths: served.map(({ path }) => path).sort(), volumes });
  }
  for (const { connections, mountPoint, volume } of seen(state.report.sections.mounts) ?? []) {
    if (connections?.pid !== undefined)
      duties.set(connections.pid, {
        kind: 'mount',
        paths: [mountPoint],
        volumes: volume === null ? [] : [volume],
      });
  }
  return duties;
}
