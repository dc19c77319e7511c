// Described clusters in few words: equal servers, and volumes of which only what a test is about is said.
import type {
  DescribedCluster,
  DescribedServer,
  DescribedShare,
  DescribedVolume,
} from '../../../../coordinator/core/what-if/described-cluster.ts';
import type { ServerName, VolumeName, Zone } from '../../../../shared/model/names.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import type { ShareName } from '../../../../shared/model/share/share.ts';

export const TiB = 1024 ** 4;
/** 2024-01-01, a Monday. */
export const monday = 1_704_067_200_000;

/** `count` servers s1, s2, … with these disks, dealt out over `zones`. */
export function servers(
  count: number,
  disks: readonly number[],
  zones: readonly string[] = [],
): DescribedServer[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `s${index + 1}` as ServerName,
    zone: (zones[index % Math.max(1, zones.length)] ?? null) as Zone | null,
    disks: disks.map((size) => ({ sizeBytes: size * TiB, tags: [], fromDay: 0 })),
    fromDay: 0,
  }));
}

/** A volume of replica 3, 10 TiB large, empty and still, but for `change`. */
export function volume(name: string, change: Partial<DescribedVolume> = {}): DescribedVolume {
  return {
    name: name as VolumeName,
    ...{ kind: 'replicate', members: 3, redundancy: 0, sizeBytes: 10 * TiB, subvolumes: null },
    ...{ used: { bytes: 0 }, growth: { kind: 'bytes', bytesPerDay: 0 }, shares: [] },
    ...{ policy: defaultPolicy, fromDay: 0 },
    ...change,
  };
}

/** A share of 1 TiB, empty and still, but for `change`. */
export function share(name: string, change: Partial<DescribedShare> = {}): DescribedShare {
  const still = { usedBytes: 0, growth: { kind: 'bytes', bytesPerDay: 0 } } as const;
  return { name: name as ShareName, sizeBytes: TiB, ...still, ...change };
}

/** Three servers of two 10 TiB disks and no volume, for 60 days, but for `change`. */
export function cluster(change: Partial<DescribedCluster> = {}): DescribedCluster {
  return {
    ...{ startAt: monday, days: 60, approvalMs: 0, servers: servers(3, [10, 10]), volumes: [], losses: [] },
    ...change,
  };
}
