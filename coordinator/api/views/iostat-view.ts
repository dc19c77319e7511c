// The current load of the disks of bricks, and of the processes of bricks and mounts, PURE. A disk or process that serves several volumes
// appears once, with the work of all of them.
import { type Static, Type } from 'typebox';
import type { DiskRates } from '../../../shared/model/report/load.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { ClusterServer } from '../../core/cluster/cluster.ts';
import {
  currentLoad,
  dutiesOn,
  type HostLoad,
  type TrackedDisk,
  type TrackedProcess,
} from '../../core/cluster/host-load.ts';
import type { Current } from '../../loop/current.ts';
import { Amount, Count, passes } from './page.ts';

const Names = Type.Array(Type.String());

const DiskFigures = Type.Object({
  readBytesPerSecond: Amount,
  writeBytesPerSecond: Amount,
  readsPerSecond: Amount,
  writesPerSecond: Amount,
  iops: Amount,
  /** The mean duration of a request, including its time in the queue. Null without requests. */
  latencyMs: Amount,
  readLatencyMs: Amount,
  writeLatencyMs: Amount,
  /** The part of the time with a request in progress. */
  busyPercent: Amount,
});
type DiskFigures = Static<typeof DiskFigures>;

const DiskLoadView = Type.Object({
  server: Type.String(),
  device: Nullable(Type.String({ description: 'Null for filesystems without a block device, such as ZFS.' })),
  volumes: Names,
  bricks: Names,
  ...DiskFigures.properties,
});
export type DiskLoadView = Static<typeof DiskLoadView>;

export const ProcessLoadView = Type.Object({
  server: Type.String(),
  pid: Type.Integer(),
  kind: OneOf(['brick', 'mount'] as const),
  paths: Type.Array(Type.String(), { description: 'Its bricks, or its mount point.' }),
  volumes: Names,
  memoryBytes: Type.Number({ description: 'Resident or swapped out.' }),
  cpuPercent: Nullable(Type.Number({ description: 'Of one core.' })),
});
export type ProcessLoadView = Static<typeof ProcessLoadView>;

export const IostatView = Type.Object({
  disks: Type.Array(DiskLoadView, { description: 'The busiest first. Figures are means over 15 seconds.' }),
  processes: Type.Array(ProcessLoadView, { description: 'The largest first.' }),
  unmeasured: Type.Array(Type.String(), { description: 'Hosts without a recent sample.' }),
  /** The disks and processes beyond the limit. */
  omitted: Count,
});
export type IostatView = Static<typeof IostatView>;

export interface LoadFilter {
  readonly volume?: string;
  readonly server?: string;
}

interface Loads {
  readonly disks: { readonly view: DiskLoadView; readonly recent: TrackedDisk['recent'] }[];
  readonly processes: { readonly view: ProcessLoadView; readonly recent: TrackedProcess['recent'] }[];
  readonly unmeasured: string[];
}

export function viewIostat(current: Current, filter: LoadFilter, limit: number): IostatView {
  const { disks, processes, unmeasured } = selectLoads(current, filter);
  return {
    disks: highest(disks, ({ view }) => view.busyPercent ?? -1, limit).map(({ view }) => view),
    processes: highest(processes, ({ view }) => view.memoryBytes, limit).map(({ view }) => view),
    unmeasured,
    omitted: Math.max(0, disks.length - limit) + Math.max(0, processes.length - limit),
  };
}

export function highest<T>(items: readonly T[], figureOf: (item: T) => number, limit: number): T[] {
  const ranked = items.map((item) => ({ item, figure: figureOf(item) })).sort((a, b) => b.figure - a.figure);
  return ranked.slice(0, limit).map(({ item }) => item);
}

export function selectLoads({ state, cluster, now }: Current, filter: LoadFilter): Loads {
  const loads: Loads = { disks: [], processes: [], unmeasured: [] };
  const isWanted = ({ view }: { view: { volumes: string[] } }): boolean =>
    filter.volume === undefined || view.volumes.includes(filter.volume);
  for (const server of cluster.servers.filter(({ name }) => passes<string>(name, filter.server))) {
    const served = [...server.bricks, ...(seen(server.state.report.sections.mounts) ?? [])];
    if (!served.some(({ volume }) => passes<string | null>(volume, filter.volume))) continue;
    const load = currentLoad(state.loads, server, now);
    if (load === null) loads.unmeasured.push(server.name);
    else {
      loads.disks.push(...disksOn(server, load).filter(isWanted));
      loads.processes.push(...processesOn(server, load).filter(isWanted));
    }
  }
  return loads;
}

function disksOn({ name, bricks, filesystems }: ClusterServer, { disks }: HostLoad): Loads['disks'] {
  const diskAt = new Map<string | null, TrackedDisk | null>();
  for (const { mountPoint, deviceNumber } of filesystems)
    if (deviceNumber.startsWith('0:')) diskAt.set(mountPoint, null);
  for (const disk of disks) for (const mountPoint of disk.mountPoints) diskAt.set(mountPoint, disk);
  // The disk of a new brick is unknown until the next sample.
  const placed = bricks.filter(({ mountPoint }) => diskAt.has(mountPoint));
  return [...Map.groupBy(placed, ({ mountPoint }) => diskAt.get(mountPoint))].map(([disk, held]) => ({
    view: {
      server: name,
      device: disk?.device ?? null,
      volumes: [...new Set(held.map(({ volume }) => volume))],
      bricks: held.map(({ path }) => path),
      ...figuresOf(disk?.rates ?? null),
    },
    recent: disk?.recent ?? {},
  }));
}

function processesOn(server: ClusterServer, { processes }: HostLoad): Loads['processes'] {
  const duties = dutiesOn(server);
  return processes.flatMap(({ pid, memoryBytes, cpuPercent, recent }) => {
    const duty = duties.get(pid);
    return duty === undefined
      ? []
      : { view: { server: server.name, pid, ...duty, memoryBytes, cpuPercent }, recent };
  });
}

export function figuresOf(rates: DiskRates | null): DiskFigures {
  const latency = (ms: number, requests: number): number | null => (requests === 0 ? null : ms / requests);
  return {
    readBytesPerSecond: rates?.readBytes ?? null,
    writeBytesPerSecond: rates?.writeBytes ?? null,
    readsPerSecond: rates?.reads ?? null,
    writesPerSecond: rates?.writes ?? null,
    iops: rates && rates.reads + rates.writes,
    latencyMs: rates && latency(rates.readMs + rates.writeMs, rates.reads + rates.writes),
    readLatencyMs: rates && latency(rates.readMs, rates.reads),
    writeLatencyMs: rates && latency(rates.writeMs, rates.writes),
    // The kernel may add a long request only when it ends.
    busyPercent: rates && Math.min(100, rates.busyMs / 10),
  };
}
