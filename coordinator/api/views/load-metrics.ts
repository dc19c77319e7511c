// Prometheus metrics of disks and processes, PURE. Each has one series, however many bricks it serves, so sums are right. No label has a
// PID, so a series outlasts a restart.
import { currentLoad } from '../../core/cluster/host-load.ts';
import type { Current } from '../../loop/current.ts';
import { exposeGauges, type Gauge, info, seconds } from './expose-gauges.ts';
import { type DiskLoadView, type ProcessLoadView, selectLoads } from './iostat-view.ts';

const ratio = (percent: number | null): number | null => (percent === null ? null : percent / 100);

const diskGauges: Record<string, Gauge<DiskLoadView>> = {
  mortar_disk_read_bytes_per_second: ['Read throughput of the disk', (disk) => disk.readBytesPerSecond],
  mortar_disk_write_bytes_per_second: ['Write throughput of the disk', (disk) => disk.writeBytesPerSecond],
  mortar_disk_reads_per_second: ['Completed reads', (disk) => disk.readsPerSecond],
  mortar_disk_writes_per_second: ['Completed writes', (disk) => disk.writesPerSecond],
  mortar_disk_read_latency_seconds: ['Mean duration of a read', (disk) => seconds(disk.readLatencyMs)],
  mortar_disk_write_latency_seconds: ['Mean duration of a write', (disk) => seconds(disk.writeLatencyMs)],
  mortar_disk_busy_ratio: ['Part of the time with a request in progress', (disk) => ratio(disk.busyPercent)],
};

const processGauges: Record<string, Gauge<ProcessLoadView>> = {
  mortar_process_memory_bytes: [
    'Resident and swapped memory of a brick or mount. A multiplexed process has its first path, and no volume if it serves several',
    ({ memoryBytes }) => memoryBytes,
  ],
  mortar_process_cpu_ratio: ['CPU use of the process; 1 is one core', ({ cpuPercent }) => ratio(cpuPercent)],
};

export function* exposeLoad(current: Current): Generator<string> {
  const { state, cluster, now } = current;
  const loads = selectLoads(current, {});
  const disks = loads.disks.flatMap(({ view }) =>
    view.device === null ? [] : { ...view, device: view.device },
  );
  yield exposeGauges(disks, ({ server, device }) => ({ server, device }), diskGauges);
  yield exposeGauges(
    disks.flatMap(({ server, device, volumes }) => volumes.map((volume) => ({ volume, server, device }))),
    (labels) => labels,
    { mortar_volume_disk_info: info('A disk with a brick of the volume') },
  );
  yield exposeGauges(
    loads.processes.map(({ view }) => view),
    ({ server, kind, paths: [path = ''], volumes: [volume = '', other] }) => ({
      volume: other === undefined ? volume : '',
      server,
      kind,
      path,
    }),
    processGauges,
  );
  yield exposeGauges(cluster.servers, ({ name }) => ({ server: name }), {
    mortar_server_memory_available_bytes: [
      'Memory and swap space that processes can still get',
      (server) => currentLoad(state.loads, server, now)?.memory?.availableBytes ?? null,
    ],
  });
}
