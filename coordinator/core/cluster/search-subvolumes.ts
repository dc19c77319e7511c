// Searches the subvolumes of a volume. In a large cluster most of them have no news between two activations, so each is searched only once
// for each state of its bricks.
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume, Subvolume } from './cluster.ts';
import { collectChanged, searchChanged } from './collect-changed.ts';
import { memoizeVolume } from './volume-cache.ts';

/** `collectChanged` for the subvolumes of each volume. */
export function collectSubvolumes<O extends readonly unknown[], V>(
  pick: (subvolume: Subvolume, volume: Volume, ...others: O) => V | null,
): (volume: ClusterVolume, ...others: O) => readonly V[] {
  const collectorOf = memoizeVolume(() => collectChanged(pick));
  return ({ volume, subvolumes }, ...others) => collectorOf(volume)(subvolumes, volume, ...others);
}

/** `searchChanged` for the subvolumes of each volume. */
export function searchSubvolumes<T>(
  search: (subvolume: Subvolume, volume: Volume) => T[],
): (volume: ClusterVolume) => T[] {
  const searcherOf = memoizeVolume(() => searchChanged(search));
  return ({ volume, subvolumes }) => searcherOf(volume)(subvolumes, volume);
}

/** The subvolumes that have a brick on the server with this name. */
export const subvolumesOn = collectSubvolumes((subvolume, _volume, name: string) =>
  subvolume.bricks.some(({ server }) => server?.name === name) ? subvolume : null,
);
