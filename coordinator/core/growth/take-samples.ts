// Samples every subvolume of a cluster, every quota and every share. The bricks of a subvolume hold the same data, so the online ones also represent an
// offline one. Unknown values give no sample: the forecast handles gaps, but a zero would look like a deletion or a full disk.

import type { VolumeId } from '../../../shared/model/names.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { dataBricksPerSubvolume, hasQuota } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type Cluster, type ClusterVolume, type Subvolume } from '../cluster/cluster.ts';
import { areQuotasKnown, directoryQuotasOf } from '../cluster/space/directory-quotas.ts';
import { shareUseOf } from '../cluster/space/share-use.ts';
import { viewSubvolume } from '../cluster/space/volume-space.ts';
import {
  directoryKey,
  isShareKey,
  quotaKey,
  type SubvolumeKey,
  shareKey,
  subvolumeKey,
} from '../cluster/subvolume-key.ts';
import { hiddenVolumes } from '../cluster/unread.ts';
import type { Sample } from '../forecast/sample.ts';

/** The most subvolumes that are sampled at one time. No real pool has that many, but an agent could invent them. */
export const mostSubvolumes = 20_000;

export interface Samples {
  readonly samples: { key: SubvolumeKey; sample: Sample }[];
  /** The number of subvolumes beyond the limit, which were not sampled. */
  readonly left: number;
}

/** A sample of each subvolume whose space is known from online servers, and of each quota and share for which all of them are. */
export function takeSamples({ volumes, now }: Cluster, shares: readonly Share[] = []): Samples {
  const byVolume = Map.groupBy(shares, ({ volume }) => volume);
  const samples = volumes
    .filter((volume) => bricksOf(volume).length > 0)
    .flatMap((each) => {
      const { volume, subvolumes, quota } = each;
      const taken = subvolumes.flatMap((subvolume) => {
        const sample = sampleOf(subvolume, dataBricksPerSubvolume(volume), now);
        return sample === null ? [] : [{ key: subvolumeKey(volume.id, subvolume), sample }];
      });
      if (taken.length < subvolumes.length) return taken;
      taken.push(...(byVolume.get(volume.name) ?? []).flatMap((share) => sampleShare(each, share, now)));
      if (quota.kind !== 'set') return taken;
      const { usedBytes, limitBytes: sizeBytes } = quota;
      return [...taken, { key: quotaKey(volume.id), sample: { at: now, usedBytes, sizeBytes } }];
    });
  // Last, so that they never displace a subvolume.
  for (const volume of volumes) samples.push(...sampleDirectories(volume, shares, now));
  return { samples: samples.slice(0, mostSubvolumes), left: Math.max(0, samples.length - mostSubvolumes) };
}

function sampleShare(volume: ClusterVolume, share: Share, at: number): Samples['samples'] {
  const usedBytes = shareUseOf(volume, share.name)?.usedBytes ?? null;
  if (usedBytes === null) return [];
  return [{ key: shareKey(volume.volume.id, share), sample: { at, usedBytes, sizeBytes: share.size } }];
}

function sampleDirectories(whole: ClusterVolume, shares: readonly Share[], at: number): Samples['samples'] {
  const { volume, subvolumes } = whole;
  const quotas = directoryQuotasOf(whole, shares);
  if (
    quotas.length === 0 ||
    subvolumes.some((each) => sampleOf(each, dataBricksPerSubvolume(volume), at) === null)
  )
    return [];
  return quotas.flatMap(({ used, limit, ...quota }) =>
    used === null
      ? []
      : { key: directoryKey(volume.id, quota), sample: { at, usedBytes: used, sizeBytes: limit } },
  );
}

function sampleOf({ index, bricks }: Subvolume, dataBricks: number, at: number): Sample | null {
  const data = bricks.filter(({ brick }) => !brick.isArbiter);
  const known = data.filter((member) => member.sizeBytes !== null);
  const reporting = known.filter(({ server }) => server?.isFresh === true);
  // A minority of the bricks may be new and not healed yet.
  if (2 * reporting.length < data.length) return null;
  // An offline brick counts with its last known use. Without the fullest brick, files would seem to have been deleted.
  const { sizeBytes, freeBytes } = viewSubvolume(index, known, dataBricks);
  if (sizeBytes === null || freeBytes === null) return null;
  // The size comes with a report, the free bytes with each beat: right after a disk has grown, more seems free than its size.
  if (sizeBytes <= 0 || freeBytes > sizeBytes) return null;
  return { at, usedBytes: sizeBytes - freeBytes, sizeBytes };
}

/**
 * The `keys` that are certainly gone, by what `cluster` shows: of deleted volumes, removed bricks and removed quotas, and of shares that are
 * not among `shares`. A volume that no server reports may still exist while one server cannot list its volumes.
 */
export function goneSubvolumes(
  cluster: Cluster,
  keys: Iterable<SubvolumeKey>,
  shares: readonly Share[] = [],
): SubvolumeKey[] {
  const isTold =
    cluster.servers.every(({ role, gluster }) => role === 'client' || gluster !== null) &&
    hiddenVolumes(cluster.servers, cluster).length === 0;
  const volumes = new Map(cluster.volumes.map((each) => [each.volume.id, each]));
  const byVolume = Map.groupBy(shares, ({ volume }) => volume);
  const there = new Set(
    cluster.volumes.flatMap(({ volume, subvolumes, quota }) => [
      ...subvolumes.map((subvolume) => subvolumeKey(volume.id, subvolume)),
      ...(quota.kind === 'none' ? [] : [quotaKey(volume.id)]),
      ...(byVolume.get(volume.name) ?? []).map((share) => shareKey(volume.id, share)),
    ]),
  );
  for (const each of cluster.volumes)
    for (const quota of directoryQuotasOf(each, shares)) there.add(directoryKey(each.volume.id, quota));
  return [...keys].filter((key) => {
    if (there.has(key)) return false;
    const volume = volumes.get(key.split(' ', 1)[0] as VolumeId);
    if (volume === undefined) return isTold && cluster.servers.length > 0;
    return volume.isConsistent === true && !(isShareKey(key) && mayHideQuotas(volume));
  });
}

/** Whether a failed look may be why a directory has no limit. */
function mayHideQuotas(whole: ClusterVolume): boolean {
  const isUnread = bricksOf(whole).some(
    ({ seen }) => seen === null || seen.quota === null || seen.directoryQuotas === null,
  );
  return hasQuota(whole.volume) && isUnread && !areQuotasKnown(whole);
}
