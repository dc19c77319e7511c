// States whose hosts have sent samples of their load.
import { dutiesOn, type HostLoad, withLoad } from '../../../coordinator/core/cluster/host-load.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { DiskRates, ProcessLoad } from '../../../shared/model/report/load.ts';
import { GiB, morning } from '../clusters/cluster-builder.ts';

export interface LoadSpec {
  /** The length of the history, which ends at `morning`. */
  minutes?: number;
  disk?: (server: string, minute: number) => DiskRates | null;
  process?: (server: string, minute: number, pid: number) => Partial<ProcessLoad>;
}

/** The rates of a disk with `writes` and `reads` of 64 KiB per second. */
export function working(writes: number, writeLatencyMs: number, reads = 0, readLatencyMs = 0): DiskRates {
  const [readMs, writeMs] = [reads * readLatencyMs, writes * writeLatencyMs];
  const busyMs = Math.min(1000, readMs + writeMs);
  return { reads, readBytes: reads * 65_536, readMs, writes, writeBytes: writes * 65_536, writeMs, busyMs };
}

/** Adds a sample for each minute. Each host has 16 GiB, and its disks are called sdb, sdc, … */
export function loaded(state: State, spec: LoadSpec = {}): State {
  const { minutes = 20, disk = () => working(32, 4, 16, 1) } = spec;
  const loads = new Map<string, HostLoad>();
  for (const server of viewCluster(state, morning).servers) {
    const { name, bricks } = server;
    const places = [...new Set(bricks.flatMap(({ mountPoint }) => mountPoint ?? []))];
    for (let minute = 0; minute <= minutes; minute += 1) {
      const disks = places.map((place, index) => ({
        device: `sd${(11 + index).toString(36)}`,
        mountPoints: [place],
        rates: disk(name, minute),
      }));
      const processes = [...dutiesOn(server).keys()].map((pid) => ({
        pid,
        start: 1,
        memoryBytes: GiB / 4,
        cpuPercent: 12,
        ...spec.process?.(name, minute, pid),
      }));
      const availableBytes = processes.reduce((rest, { memoryBytes }) => rest - memoryBytes, 16 * GiB);
      const load = { disks, processes, memory: { totalBytes: 16 * GiB, availableBytes } };
      loads.set(name, withLoad(loads.get(name), load, morning - (minutes - minute) * minuteMs));
    }
  }
  return { ...state, loads };
}
