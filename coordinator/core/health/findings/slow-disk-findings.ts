// Finds disks that stay far slower than their partners at similar work. Reads and writes are compared separately, because one copy may serve
// all reads. Arbiters do other work than their partners, and are left out.
import { memoize } from '../../../../shared/lib/memoize.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { DiskRates } from '../../../../shared/model/report/load.ts';
import { formatLatency } from '../../../../shared/model/report/load-words.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterBrick } from '../../cluster/cluster.ts';
import { currentLoad, type HostLoad } from '../../cluster/host-load.ts';
import type { State } from '../../cluster/state.ts';
import { meansAt } from '../../forecast/recent-means.ts';
import { makeFinding } from '../make-finding.ts';

/** A disk must be strained in `leastMinutes` of the last `windowMinutes`, which no single burst achieves. */
const windowMinutes = 15;
const leastMinutes = 10;
/** Healthy disks of the same kind differ by less. */
const slowFactor = 5;
/** About twice the access time of a healthy hard disk. */
const leastLatencyMs = 20;
/** Per second. The few requests of an idle disk may be slow, for example while it spins up. */
const leastBusyMs = 200;
/** More work than this explains the latency: a heal, a backup, or another volume. */
const mostWorkFactor = 3;

const requestKinds = ['read', 'write'] as const;
type RequestKind = (typeof requestKinds)[number];

/** The medians of a disk over the minutes in which it had requests of one kind. */
interface Pace {
  readonly device: string;
  readonly latencyMs: number;
  readonly isStrained: boolean;
  /** Of both kinds, per second. */
  readonly requests: number;
  readonly bytes: number;
}

/** By mount point. */
type Paces = ReadonlyMap<string, Pace>;

interface Member extends Pace {
  readonly server: string;
  readonly brick: ClusterBrick['brick'];
}

export function slowDiskFindings({ loads }: State, cluster: Cluster): Finding[] {
  const findings = requestKinds.flatMap((kind) => {
    const paces = new Map<string, Paces>();
    for (const server of cluster.servers) {
      const load = currentLoad(loads, server, cluster.now);
      if (load !== null) paces.set(server.name, pacesOf(load)[kind]);
    }
    const hasSuspect = paces.values().some((own) => own.values().some(({ isStrained }) => isStrained));
    return hasSuspect ? findSlow(cluster, paces, kind) : [];
  });
  // A disk can be slow for several volumes, and for both kinds.
  return [...new Map(findings.map((finding) => [finding.subject, finding])).values()];
}

function findSlow({ volumes }: Cluster, paces: ReadonlyMap<string, Paces>, kind: RequestKind): Finding[] {
  const memberOf = ({ brick, server, seen }: ClusterBrick): Member[] => {
    if (server === null || brick.isArbiter) return [];
    const pace = paces.get(server.name)?.get(seen?.mountPoint ?? '');
    return pace === undefined ? [] : [{ server: server.name, brick, ...pace }];
  };
  return volumes.flatMap((each) => {
    const hasCopies = each.volume.kind !== 'distribute';
    const groups = hasCopies ? each.subvolumes.map(({ bricks }) => bricks) : [bricksOf(each)];
    return groups
      .flatMap((bricks) => slowAmong(bricks.flatMap(memberOf)))
      .map(([{ server, device, latencyMs, brick }, usual]) =>
        makeFinding(
          'disk-slow',
          `${server}/${device}`,
          `the disk ${device} of ${server} slows down ${each.volume.name}: in the last ${windowMinutes} minutes, a ${kind} took ${formatLatency(latencyMs)} (${formatLatency(usual.latencyMs)} on ${usual.device} of ${usual.server})`,
          {
            VOLUME: each.volume.name,
            SERVER: server,
            BRICK: brickSpec(brick),
            as: hasCopies ? undefined : 'without-copies',
          },
        ),
      );
  });
}

/** The measure is the lower quartile: two of three disks may be slow, and one of twelve unusually fast. */
function slowAmong(members: readonly Member[]): [slow: Member, usual: Member][] {
  const usual = members.toSorted((a, b) => a.latencyMs - b.latencyMs)[Math.floor((members.length - 1) / 4)];
  if (usual === undefined) return [];
  return members
    .filter(({ isStrained, latencyMs }) => isStrained && latencyMs >= slowFactor * usual.latencyMs)
    .filter(
      ({ requests, bytes }) =>
        requests <= mostWorkFactor * usual.requests && bytes <= mostWorkFactor * usual.bytes,
    )
    .map((slow) => [slow, usual]);
}

const pacesOf = memoize(({ disks, at }: HostLoad): Record<RequestKind, Paces> => {
  const paces = { read: new Map<string, Pace>(), write: new Map<string, Pace>() };
  for (const { device, mountPoints, recent } of disks) {
    const minutes = Array.from({ length: windowMinutes }, (_, age) =>
      meansAt(recent, 'hour', at - (age + 1) * minuteMs),
    ).filter((rates) => rates !== null);
    for (const kind of requestKinds) {
      const pace = paceOf(device, minutes, kind);
      if (pace !== null) for (const mountPoint of mountPoints) paces[kind].set(mountPoint, pace);
    }
  }
  return paces;
});

function paceOf(device: string, minutes: readonly DiskRates[], kind: RequestKind): Pace | null {
  const [count, time] = [`${kind}s`, `${kind}Ms`] as const;
  const active = minutes.filter((rates) => rates[count] > 0);
  if (active.length < leastMinutes) return null;
  const latencyOf = (rates: DiskRates): number => rates[time] / rates[count];
  const median = (of: (rates: DiskRates) => number): number =>
    active.map(of).sort((a, b) => a - b)[Math.floor(active.length / 2)] ?? 0;
  const strained = active.filter(
    (rates) => latencyOf(rates) >= leastLatencyMs && Math.min(rates.busyMs, rates[time]) >= leastBusyMs,
  );
  return {
    device,
    latencyMs: median(latencyOf),
    isStrained: strained.length >= leastMinutes,
    requests: median(({ reads, writes }) => reads + writes),
    bytes: median(({ readBytes, writeBytes }) => readBytes + writeBytes),
  };
}
