// Volumes with bricks on the same filesystems each show the whole size and usage of these. In sums, a filesystem counts for only one of them.
import { type Cluster, type ClusterVolume, dataFilesystemsOf, type Subvolume } from './cluster.ts';
import type { State } from './state.ts';
import { subvolumeKey } from './subvolume-key.ts';

/** The part of each subvolume that counts, from 0 to 1. It is an estimate where volumes of different types share filesystems. */
export function countedParts({ histories }: State, { volumes }: Cluster): ReadonlyMap<Subvolume, number> {
  const all = volumes.flatMap((volume) =>
    volume.subvolumes.map((subvolume) => {
      const hours = histories.get(subvolumeKey(volume.volume.id, subvolume))?.hours.length ?? 0;
      return { volume, subvolume, hours };
    }),
  );
  // The longest history comes first, so that a new volume does not change the past.
  all.sort(
    (a, b) => Number(showsFilesystems(b.volume)) - Number(showsFilesystems(a.volume)) || b.hours - a.hours,
  );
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

/** The part of what `df` shows for `volume` that counts. With a quota, that is only the volume's own part, so all of it counts. */
export function countedPartOf(volume: ClusterVolume, parts: ReadonlyMap<Subvolume, number>): number {
  let [counted, whole] = [0, 0];
  for (const subvolume of volume.subvolumes) {
    // The size is unknown while a disk is lost.
    const size = subvolume.sizeBytes ?? 1;
    counted += size * (parts.get(subvolume) ?? 1);
    whole += size;
  }
  return showsFilesystems(volume) && whole > 0 ? counted / whole : 1;
}

function showsFilesystems({ mounted, quota }: ClusterVolume): boolean {
  return mounted !== null && !(quota.kind === 'set' && quota.isShown);
}
