// Finds processes of bricks and mounts that will exhaust the memory of their host. A leak keeps its pace, whereas a cache that warms up grows
// ever more slowly, or stops at its configured size.
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../../shared/lib/duration.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import { dayMs, hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { describeProcess } from '../../../../shared/model/report/load-words.ts';
import { type Cluster, volumeByName } from '../../cluster/cluster.ts';
import {
  currentLoad,
  type Duty,
  dutiesOn,
  type HostLoad,
  type TrackedProcess,
} from '../../cluster/host-load.ts';
import { parseSpaceLimit } from '../../cluster/space/brick-space.ts';
import type { State } from '../../cluster/state.ts';
import { meansAt, spans } from '../../forecast/recent-means.ts';
import { makeFinding } from '../make-finding.ts';

/** A process must grow in three successive periods. The longer they are, the further ahead its growth is trusted. */
const outlooks = [
  { span: 'hour', periodMs: 10 * minuteMs, aheadMs: 2 * hourMs },
  { span: 'day', periodMs: 2 * hourMs, aheadMs: dayMs },
  { span: 'day', periodMs: 7.5 * hourMs, aheadMs: 4 * dayMs },
] as const;
type Outlook = (typeof outlooks)[number];

/** Of the growth in the first period. A cache that slows down less than this is about as large as the available memory. */
const leastKeptPace = 0.8;
/** Of the host's memory. A smaller process is not the reason for a shortage. */
const leastShare = 0.05;

const cacheOptions = ['cache-size', 'io-cache-size', 'quick-read-cache-size', 'rda-cache-limit'].map(
  (name) => `performance.${name}`,
);

interface Leak {
  readonly leaking: TrackedProcess;
  readonly bytesPerMs: number;
  readonly availableBytes: number;
  readonly leftMs: number;
}

export function memoryFindings({ loads }: State, cluster: Cluster): Finding[] {
  return cluster.servers.flatMap((server) => {
    const load = currentLoad(loads, server, cluster.now);
    return (load === null ? [] : leaksOf(load)).flatMap((leak) => {
      const { leaking, bytesPerMs, availableBytes, leftMs } = leak;
      const duty = dutiesOn(server).get(leaking.pid);
      if (duty === undefined || fillsCache(leak, duty, cluster)) return [];
      return makeFinding(
        'memory-running-out',
        `${server.name}:${duty.paths[0]}`,
        `the process of ${describeProcess(duty)} on ${server.name} uses ${formatBytes(leaking.memoryBytes)} and grows by ${formatBytes(bytesPerMs * hourMs)} an hour: the remaining ${formatBytes(availableBytes)} of memory last about ${formatDuration(leftMs)}`,
        { SERVER: server.name, MOUNT: duty.paths[0], as: duty.kind === 'mount' ? 'mount' : undefined },
      );
    });
  });
}

const leaksOf = memoize(({ processes, memory, at }: HostLoad): Leak[] => {
  if (memory === null) return [];
  const { totalBytes, availableBytes } = memory;
  const large = processes.filter(({ memoryBytes }) => memoryBytes >= leastShare * totalBytes);
  for (const outlook of outlooks) {
    const growing = large.map((leaking) => ({ leaking, bytesPerMs: steadyGrowth(leaking, outlook, at) }));
    const together = growing.reduce((sum, { bytesPerMs }) => sum + bytesPerMs, 0);
    if (availableBytes >= together * outlook.aheadMs) continue;
    const leftMs = Math.max(1, Math.round(availableBytes / together / minuteMs)) * minuteMs;
    return growing
      .filter(({ bytesPerMs }) => bytesPerMs >= together / growing.length / 2)
      .map((each) => ({ ...each, availableBytes, leftMs }));
  }
  return [];
});

/** In bytes per ms, that of the slowest period; 0 if the process has not kept growing. */
function steadyGrowth({ recent }: TrackedProcess, { span, periodMs }: Outlook, at: number): number {
  // The newest step is incomplete.
  const bytesAt = (age: number): number =>
    meansAt(recent, span, at - spans[span].stepMs - age * periodMs)?.memoryBytes ?? Number.NaN;
  const growthIn = (age: number): number => bytesAt(age) - bytesAt(age + 1);
  const least = Math.min(growthIn(0), growthIn(1), growthIn(2));
  return least > 0 && growthIn(0) >= leastKeptPace * growthIn(2) ? least / periodMs : 0;
}

/** Whether a mount is still smaller than the cache of its volume, and the rest of that fits into the memory. */
function fillsCache({ leaking, availableBytes }: Leak, { kind, volumes }: Duty, cluster: Cluster): boolean {
  const options = volumeByName(cluster, volumes[0] ?? '')?.volume.options ?? {};
  const cacheBytes = cacheOptions.reduce(
    (sum, name) => sum + (parseSpaceLimit(options[name] ?? '')?.(0) ?? 0),
    0,
  );
  const missingBytes = cacheBytes - leaking.memoryBytes;
  return kind === 'mount' && missingBytes > 0 && missingBytes < availableBytes;
}
