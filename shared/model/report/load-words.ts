// The figures of disks and processes in words, for the command line, the dashboard and findings.
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';

/** Two significant digits below 10, and whole numbers from there. */
export const formatRate = (rate: number): string =>
  `${rate < 10 ? Number(rate.toPrecision(2)) : Math.round(rate)}`;
export const formatThroughput = (bytes: number): string => `${formatBytes(Math.round(bytes))}/s`;
export const formatLatency = (ms: number): string => `${formatRate(ms)} ms`;
export const formatPercent = (percent: number): string => `${formatRate(percent)}%`;

export type Figure<K> = readonly [key: K, title: string, format: (value: number) => string];

export const diskFigures = [
  ['readBytesPerSecond', 'Read', formatThroughput],
  ['writeBytesPerSecond', 'Write', formatThroughput],
  ['iops', 'IOPS', formatRate],
  ['latencyMs', 'Latency', formatLatency],
  ['busyPercent', 'Busy', formatPercent],
] as const;

export const processFigures = [
  ['memoryBytes', 'Memory', formatBytes],
  ['cpuPercent', 'CPU', formatPercent],
] as const;

/** `mount /mnt/films`, or `12 bricks` for a multiplexed process. */
export function describeProcess({ kind, paths }: { kind: string; paths: readonly string[] }): string {
  return paths.length === 1 ? `${kind} ${paths[0]}` : counted(paths.length, kind);
}

export function describeDevice({ device }: { device: string | null }): string {
  return device ?? 'no block device';
}

export function describeVolumes({ volumes }: { volumes: readonly string[] }): string {
  return volumes.length > 3 ? counted(volumes.length, 'volume') : volumes.join(', ');
}

/** What the tables lack, in sentences. */
export function describeGaps(gaps: { unmeasured: readonly string[]; omitted: number }): string[] {
  const { unmeasured, omitted } = gaps;
  const hosts = unmeasured.length > 5 ? counted(unmeasured.length, 'host') : unmeasured.join(', ');
  return [
    ...(hosts === '' ? [] : [`No data from ${hosts}: the agent is offline, or has just started.`]),
    ...(omitted === 0 ? [] : [`Not shown: ${counted(omitted, 'row')} with lower figures.`]),
  ];
}
