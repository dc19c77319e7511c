// A quota on the root limits what clients can write, however much space the bricks have. If the quota is the tighter limit, more bricks do
// not help clients, unless inodes run out.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { ClusterVolume, SetQuota } from '../cluster/cluster.ts';
import { freeInodesPercentOf } from '../cluster/space/volume-space.ts';
import { inPercent } from '../cluster/wording.ts';

/** Why clients could not write more if `volume` had more bricks, as a clause after "but"; null if they could. */
export function whyBricksAddNothing(volume: ClusterVolume, { level }: Policy): string | null {
  const quota = limitingQuota(volume);
  const { space, fullest } = volume;
  // Gluster spreads files by the sizes of subvolumes, so a fuller subvolume is full before all space is used.
  const spreadBytes = Math.round(((space?.sizeBytes ?? 0) * (fullest?.freePercent ?? 0)) / 100);
  const lacksInodes = volume.subvolumes.some(
    (subvolume) => (freeInodesPercentOf(subvolume) ?? 100) < level.freeInodesPercent,
  );
  if (quota === null || quota.freeBytes > spreadBytes || lacksInodes) return null;
  return `its quota of ${formatBytes(quota.limitBytes)} has only ${formatBytes(quota.freeBytes)} left: more bricks do not help, a higher quota does`;
}

/** `2.0% free of its quota of 500 MiB` if the quota is the tighter limit and has less than `leastPercent` free; else null. */
export function describeLowQuota(volume: ClusterVolume, leastPercent: number): string | null {
  const quota = limitingQuota(volume);
  if (quota === null || quota.freePercent >= leastPercent) return null;
  return `${inPercent(quota.freePercent)} free of its quota of ${formatBytes(quota.limitBytes)}`;
}

/** The quota, if it has no more free space than the bricks. */
function limitingQuota({ quota, space }: ClusterVolume): SetQuota | null {
  return quota.kind === 'set' && space !== null && quota.freeBytes <= space.freeBytes ? quota : null;
}
