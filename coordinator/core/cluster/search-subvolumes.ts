// Searches the subvolumes of a volume. In a large cluster most of them have no news between two activations, so each is searched only once
// for each state of its bricks.

import type { Volume } from '../../../shared/model/volume.ts';
import type { ClusterVolume, Subvolume } from './cluster.ts';
import { memoizeVolumeGroups } from './volume-cache.ts';

/** Shared by all subvolumes without results, so that a thousand of them are skipped quickly. */
const none: never[] = [];

/** Returns a function that collects what `search`, which must be pure, finds in all subvolumes of a volume. */
export function searchSubvolumes<T>(
  search: (subvolume: Subvolume, volume: Volume) => T[],
): (volume: ClusterVolume) => T[] {
  const foundIn = memoizeVolumeGroups((volume: Volume, group: readonly Subvolume[]): T[] => {
    const found = group.flatMap((subvolume) => search(subvolume, volume));
    return found.length === 0 ? none : found;
  });
  return ({ volume, subvolumes }) =>
    foundIn(volume, subvolumes)
      .filter((found) => found !== none)
      .flat();
}
