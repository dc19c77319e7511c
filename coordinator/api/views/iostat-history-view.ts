// The load of the busiest disks and the largest processes over time, PURE.
import { type Static, Type } from 'typebox';
import { meansAt, type Span, spans } from '../../core/forecast/recent-means.ts';
import type { Current } from '../../loop/current.ts';
import { figuresOf, highest, type LoadFilter, ProcessLoadView, selectLoads } from './iostat-view.ts';
import { Amount, Count } from './page.ts';

const Means = Type.Array(Amount, { description: 'The mean from each of `times` to the next.' });
const { server, pid, kind, paths } = ProcessLoadView.properties;

export const IostatHistoryView = Type.Object({
  times: Type.Array(Type.Integer(), { description: 'ms since 1970, ascending.' }),
  disks: Type.Array(
    Type.Object({
      server,
      device: Type.String(),
      readBytesPerSecond: Means,
      writeBytesPerSecond: Means,
      iops: Means,
      latencyMs: Means,
      busyPercent: Means,
    }),
  ),
  processes: Type.Array(Type.Object({ server, pid, kind, paths, memoryBytes: Means, cpuPercent: Means })),
  /** The disks and processes beyond the limit. */
  omitted: Count,
});
export type IostatHistoryView = Static<typeof IostatHistoryView>;

export function viewIostatHistory(
  current: Current,
  filter: LoadFilter,
  span: Span,
  limit: number,
): IostatHistoryView {
  const { stepMs, steps } = spans[span];
  const first = Math.floor(current.now / stepMs) - steps + 1;
  const times = Array.from({ length: steps }, (_, index) => (first + index) * stepMs);
  const { disks, processes } = selectLoads(current, filter);
  const sum = (means: readonly number[] = []): number => means.reduce((all, mean) => all + (mean || 0), 0);
  const busiest = highest(disks, ({ recent }) => sum(recent[span]?.means.busyMs), limit);
  const largest = highest(processes, ({ view }) => view.memoryBytes, limit);
  return {
    times,
    disks: busiest.flatMap(({ view: { server, device }, recent }) => {
      if (device === null) return [];
      const figures = times.map((at) => figuresOf(meansAt(recent, span, at)));
      return {
        server,
        device,
        readBytesPerSecond: column(figures, 'readBytesPerSecond'),
        writeBytesPerSecond: column(figures, 'writeBytesPerSecond'),
        iops: column(figures, 'iops'),
        latencyMs: column(figures, 'latencyMs'),
        busyPercent: column(figures, 'busyPercent'),
      };
    }),
    processes: largest.map(({ view: { server, pid, kind, paths }, recent }) => {
      const means = times.map((at) => meansAt(recent, span, at));
      return {
        server,
        pid,
        kind,
        paths,
        memoryBytes: column(means, 'memoryBytes'),
        cpuPercent: column(means, 'cpuPercent'),
      };
    }),
    omitted: disks.length - busiest.length + processes.length - largest.length,
  };
}

function column<K extends string>(rows: readonly (Record<K, Amount> | null)[], key: K): Amount[] {
  return rows.map((row) => row?.[key] ?? null);
}
