// Divides a thin pool or a ZFS pool among the filesystems of bricks whose space is added up, so that the sum has no more than the pool.
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import type { Room } from '../../../../shared/model/report/thin-pool.ts';
import { poolKeyOn, sumInPool, withinPool } from '../../../../shared/model/report/thin-space.ts';
import type { ClusterBrick } from '../cluster.ts';

type Place = Pick<ClusterBrick, 'brick' | 'server' | 'filesystem'>;

/** A key for the pool of a data brick; undefined if it has none. */
export function poolKeyOf({ brick, server, filesystem }: Place): string | undefined {
  return brick.isArbiter || filesystem === null ? undefined : poolKeyOn(server?.name, filesystem);
}

/** Returns the part of its own space, from 0 to 1, that each of `places` gets while the others take theirs too. */
export function sharePools(places: readonly Place[], key: keyof Room): (place: Place) => number {
  const factors = new Map<string | undefined, number>();
  for (const [pool, members] of Map.groupBy(places.filter(poolKeyOf), poolKeyOf)) {
    const filesystems = members.flatMap(({ filesystem }) => (filesystem && withinPool(filesystem)) ?? []);
    const different = [...new Map(filesystems.map((each) => [each.deviceNumber, each])).values()];
    const sum = different.reduce((bytes, each) => bytes + each[key], 0);
    const limit = sumInPool(different, key);
    if (sum > limit) factors.set(pool, limit / sum);
  }
  return (place) => factors.get(poolKeyOf(place)) ?? 1;
}

/** The filesystem of `place` with only its part of the pool, beside the other bricks of its volume on that server. */
export function withPartOfPool(place: Place, ofVolume: readonly Place[]): Filesystem | null {
  const { filesystem } = place;
  if (filesystem?.zfsPool !== undefined) {
    const freeBytes = Math.floor(filesystem.freeBytes * sharePools(ofVolume, 'freeBytes')(place));
    return { ...filesystem, freeBytes, sizeBytes: filesystem.sizeBytes - filesystem.freeBytes + freeBytes };
  }
  const limited = filesystem && withinPool(filesystem);
  if (filesystem?.thinPool === undefined || limited === null) return filesystem;
  const thinPool = { ...filesystem.thinPool };
  for (const key of ['sizeBytes', 'freeBytes'] as const) {
    const factor = sharePools(ofVolume, key)(place);
    if (factor < 1) thinPool[key] = Math.floor(limited[key] * factor);
  }
  return { ...filesystem, thinPool };
}
