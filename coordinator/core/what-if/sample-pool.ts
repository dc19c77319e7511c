// Samples every subvolume of a synthetic pool for one hour, directly from its numbers. The result is identical to
// growth/take-samples.ts with the view of the pool's reports. This is faster: a year has 8,760 hours, and each view includes every
// disk.

import type { ServerState } from '../cluster/cluster.ts';
import { brickSpace } from '../cluster/space/brick-space.ts';
import type { SubvolumeKey } from '../cluster/subvolume-key.ts';
import type { Sample } from '../forecast/sample.ts';
import { mostSubvolumes } from '../growth/take-samples.ts';
import type { SyntheticDisk, SyntheticPool, SyntheticSubvolume } from './synthetic-pool.ts';
import { freeBytesOf } from './synthetic-state.ts';

/** Without options, Gluster's default for storage.reserve applies. */
const noOptions = { options: {} };
const noneLost: ReadonlyMap<string, ReadonlyMap<string, number>> = new Map();

/**
 * A sample at `at` (ms since 1970) of each subvolume of `pool` that has at least half of its data bricks on online servers. The other
 * bricks count with their last values.
 */
export function samplePool(pool: SyntheticPool, at: number): { key: SubvolumeKey; sample: Sample }[] {
  const lost = new Map<string, Map<string, number>>(
    pool.servers.flatMap(({ name, silent }) => (silent === null ? [] : [[name, freeInBeat(silent)]])),
  );
  const samples: { key: SubvolumeKey; sample: Sample }[] = [];
  for (const { shape, subvolumes } of pool.volumes) {
    for (const subvolume of subvolumes) {
      if (samples.length === mostSubvolumes) return samples;
      const least = leastFree(subvolume, lost);
      if (least === null) continue;
      const { key, sizeBytes } = subvolume;
      const usedBytes = sizeBytes - least * shape.dataBricks;
      samples.push({ key, sample: { at, usedBytes, sizeBytes } });
    }
  }
  return samples;
}

/**
 * The free bytes of the fullest of the data bricks; null if most of them are on `lost` servers, which still have the free bytes of each disk
 * by its path.
 */
export function leastFree(
  { bricks, watched }: SyntheticSubvolume,
  lost: ReadonlyMap<string, ReadonlyMap<string, number>> = noneLost,
): number | null {
  let least = Number.POSITIVE_INFINITY;
  const see = ({ sizeBytes }: SyntheticDisk, freeBytes: number): void => {
    least = Math.min(least, brickSpace(noOptions, { sizeBytes, freeBytes })?.freeBytes ?? 0);
  };
  if (lost.size === 0) {
    for (const disk of watched) see(disk, freeBytesOf(disk));
    return least;
  }
  let online = 0;
  for (const { brick, disk } of bricks) {
    if (brick.isArbiter) continue;
    const lastFree = lost.get(brick.host);
    online += lastFree === undefined ? 1 : -1;
    see(disk, lastFree?.get(disk.path) ?? freeBytesOf(disk));
  }
  return online < 0 ? null : least;
}

/** The free bytes of each disk by its path, from the last beat of a server. */
function freeInBeat({ beat }: ServerState): Map<string, number> {
  return new Map(beat?.filesystems.map(({ mountPoint, freeBytes }) => [mountPoint, freeBytes]));
}
