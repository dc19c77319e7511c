// Volumes with bricks on the same filesystems each show the whole size and usage of these. In sums, a filesystem counts for only one of them.
// Likewise, the filesystems of a thin pool or a ZFS pool together count no more than the pool.

import type { Room } from '../../../../shared/model/report/thin-pool.ts';
import { dataBricksPerSubvolume, subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterVolume, dataFilesystemsOf, type Subvolume } from '../cluster.ts';
import type { State } from '../state.ts';
import { subvolumeKey } from '../subvolume-key.ts';
import { poolKeyOf, sharePools } from './share-pools.ts';
import { mountedSpace } from './volume-space.ts';

type Weights = ReadonlyMap<Subvolume, number>;
type TotalSpace = Readonly<Record<'sizeBytes' | 'usedBytes' | 'freeBytes', number>>;

/**
 * The factor with which each subvolume counts. A filesystem counts as much as for the type that gets the most out of it. That amount goes to
 * the volume with the longest of `histories`, so that a new volume does not hide the past. Only then can a factor exceed 1.
 * Thin pools are divided by `key`.
 */
export function weighSubvolumes(
  volumes: readonly ClusterVolume[],
  histories?: State['histories'],
  key: keyof Room = 'sizeBytes',
): Weights {
  const partOf = sharePools(volumes.flatMap(bricksOf), key);
  const all = volumes.flatMap((volume) =>
    volume.subvolumes.map((subvolume) => {
      const history = histories?.get(subvolumeKey(volume.volume.id, subvolume));
      const hours = volume.mounted === null ? 0 : (history?.hours.length ?? 0);
      return {
        volume,
        subvolume,
        hours,
        share: usableShareOf(volume),
        filesystems: dataFilesystemsOf(subvolume),
      };
    }),
  );
  all.sort((a, b) => b.hours - a.hours || b.share - a.share);
  const bestShares = new Map<string, number>();
  for (const { share, filesystems } of all)
    for (const each of filesystems) bestShares.set(each, Math.max(share, bestShares.get(each) ?? 0));
  const owners = new Map<string, ClusterVolume>();
  const weights = new Map<Subvolume, number>();
  for (const { volume, subvolume, share, filesystems } of all) {
    const own = filesystems.filter((each) => (owners.get(each) ?? volume) === volume);
    for (const each of own) owners.set(each, volume);
    const sum = own.reduce(
      (total, each) => total + (share === 0 ? 1 : (bestShares.get(each) ?? 0) / share),
      0,
    );
    weights.set(
      subvolume,
      filesystems.length === 0 ? 1 : (Math.min(...subvolume.bricks.map(partOf)) * sum) / filesystems.length,
    );
  }
  return weights;
}

/** The usable share of the space of its data bricks; 0 if that space is unknown. */
function usableShareOf({ volume, mounted }: ClusterVolume): number {
  return mounted === null
    ? 0
    : dataBricksPerSubvolume(volume) / (subvolumeSize(volume) - volume.arbiterCount);
}

/** The sum of what `df` shows for `volumes`, but no more than their filesystems have. Null if no space is known. */
export function totalSpace(volumes: readonly ClusterVolume[]): TotalSpace | null {
  const known = volumes.filter(({ mounted }) => mounted !== null);
  if (known.length === 0) return null;
  const groups = groupByFilesystems(known).map(spaceOfGroup);
  const total = (key: keyof TotalSpace): number => groups.reduce((sum, space) => sum + space[key], 0);
  return { sizeBytes: total('sizeBytes'), usedBytes: total('usedBytes'), freeBytes: total('freeBytes') };
}

function spaceOfGroup(group: readonly ClusterVolume[]): TotalSpace {
  const [first] = group;
  if (group.length === 1 && first?.mounted) return first.mounted;
  const withoutQuota = group.flatMap(({ volume, subvolumes }) =>
    subvolumes.map((subvolume) => ({
      space: mountedSpace(volume, [subvolume], { kind: 'none' }),
      subvolume,
    })),
  );
  const total = (key: keyof Room): number => {
    const weights = weighSubvolumes(group, undefined, key);
    return Math.min(
      group.reduce((sum, { mounted }) => sum + (mounted?.[key] ?? 0), 0),
      Math.round(
        withoutQuota.reduce(
          (sum, { space, subvolume }) => sum + (weights.get(subvolume) ?? 1) * (space?.[key] ?? 0),
          0,
        ),
      ),
    );
  };
  const [sizeBytes, freeBytes] = [total('sizeBytes'), total('freeBytes')];
  // As for one volume, the part of a quota that the disks cannot provide counts as used.
  return { sizeBytes, usedBytes: sizeBytes - freeBytes, freeBytes };
}

/** Volumes are in one group if they share a filesystem or a thin pool, directly or through other volumes. */
function groupByFilesystems(volumes: readonly ClusterVolume[]): ClusterVolume[][] {
  const mergedInto = new Map<ClusterVolume, ClusterVolume>();
  const leaderOf = (volume: ClusterVolume): ClusterVolume => {
    const next = mergedInto.get(volume);
    return next === undefined ? volume : leaderOf(next);
  };
  const firstUsers = new Map<string, ClusterVolume>();
  for (const volume of volumes) {
    const bricks = bricksOf(volume);
    for (const filesystem of [
      ...dataFilesystemsOf({ bricks }),
      ...bricks.flatMap((brick) => poolKeyOf(brick) ?? []),
    ]) {
      const first = firstUsers.getOrInsert(filesystem, volume);
      if (leaderOf(first) !== leaderOf(volume)) mergedInto.set(leaderOf(volume), leaderOf(first));
    }
  }
  return [...Map.groupBy(volumes, leaderOf).values()];
}
