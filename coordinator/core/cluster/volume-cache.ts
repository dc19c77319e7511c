// Caches results that refer to servers, for the volumes of the newest cluster. A volume itself must not be their key: it would keep the
// servers in memory, their reports would keep newer volumes, and so on.
import { memoizeGroups, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';

interface Key {
  readonly volume: Volume;
}

let keys: ReadonlyMap<Volume, Key> = new Map();

const keyOf = (volume: Volume): Key => keys.get(volume) ?? { volume };

/** Drops the results of all other volumes, which are then computed at every call. */
export function retainVolumes(volumes: readonly Volume[]): void {
  keys = new Map(volumes.map((volume) => [volume, keyOf(volume)]));
}

/** `memoizeLast` for a volume. */
export function memoizeVolume<O extends readonly unknown[], V>(
  make: (volume: Volume, ...others: O) => V,
): (volume: Volume, ...others: O) => V {
  const cached = memoizeLast(({ volume }: Key, ...others: O) => make(volume, ...others));
  return (volume, ...others) => cached(keyOf(volume), ...others);
}

/** `memoizeGroups` for a volume. */
export function memoizeVolumeGroups<T, V>(
  make: (volume: Volume, group: readonly T[], at: number) => V,
): (volume: Volume, items: readonly T[], size?: number) => readonly V[] {
  const cached = memoizeGroups(({ volume }: Key, group: readonly T[], at) => make(volume, group, at));
  return (volume, items, size) => cached(keyOf(volume), items, size);
}
