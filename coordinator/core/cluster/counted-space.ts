// Volumes with bricks on the same filesystems each show the whole size and usage of these. In sums, a filesystem counts for only one of them.
import { dataBricksPerSubvolume, subvolumeSize } from '../../../shared/model/volume.ts';
import { type Cluster, type ClusterVolume, dataFilesystemsOf, type Subvolume } from './cluster.ts';
import type { State } from './state.ts';
import { subvolumeKey } from './subvolume-key.ts';
import { mountedSpace } from './volume-space.ts';

type Parts = ReadonlyMap<Subvolume, number>;
type TotalSpace = Readonly<Record<'sizeBytes' | 'usedBytes' | 'freeBytes', number>>;

/** The part of each subvolume that counts, from 0 to 1. It is an estimate where volumes of different types share filesystems. */
export function countedParts({ histories }: State, { volumes }: Cluster): Parts {
  const all = volumes.flatMap((volume) =>
    volume.subvolumes.map((subvolume) => {
      const hours = histories.get(subvolumeKey(volume.volume.id, subvolume))?.hours.length ?? 0;
      return { volume, subvolume, hours };
    }),
  );
  // The type that gets the most out of a disk comes first. Then the longest history, so that a new volume does not change the past.
  all.sort((a, b) => yieldOf(b.volume) - yieldOf(a.volume) || b.hours - a.hours);
  const owners = new Map<string, ClusterVolume>();
  const parts = new Map<Subvolume, number>();
  for (const { volume, subvolume } of all) {
    const filesystems = dataFilesystemsOf(subvolume);
    const own = filesystems.filter((each) => (owners.get(each) ?? volume) === volume);
    for (const each of own) owners.set(each, volume);
    parts.set(subvolume, filesystems.length === 0 ? 1 : own.length / filesystems.length);
  }
  return parts;
}

/** The usable share of the space of its data bricks; 0 if that space is unknown. */
function yieldOf({ volume, mounted }: ClusterVolume): number {
  return mounted === null
    ? 0
    : dataBricksPerSubvolume(volume) / (subvolumeSize(volume) - volume.arbiterCount);
}

/** The sum of what `df` shows for `volumes`, but no more than their filesystems have. Null if no space is known. */
export function totalSpace(volumes: readonly ClusterVolume[], parts: Parts): TotalSpace | null {
  const known = volumes.flatMap(({ volume, subvolumes, mounted }) => {
    if (mounted === null) return [];
    const withoutQuota = subvolumes.map((subvolume) => ({
      space: mountedSpace(volume, [subvolume], { kind: 'none' }),
      part: parts.get(subvolume) ?? 1,
    }));
    return { mounted, withoutQuota };
  });
  if (known.length === 0) return null;
  const counted = known.flatMap(({ withoutQuota }) => withoutQuota);
  const total = (key: keyof TotalSpace): number =>
    Math.min(
      known.reduce((sum, { mounted }) => sum + mounted[key], 0),
      Math.round(counted.reduce((sum, { space, part }) => sum + part * (space?.[key] ?? 0), 0)),
    );
  return { sizeBytes: total('sizeBytes'), usedBytes: total('usedBytes'), freeBytes: total('freeBytes') };
}
