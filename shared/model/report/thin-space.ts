// The space of filesystems in thin pools and ZFS pools. Each can use all that its pool has left, so sums count a pool only once.
import type { Room, ThinLimit } from './thin-pool.ts';
import type { ZfsPool } from './zfs-pool.ts';

type InPool = Room & { readonly thinPool?: ThinLimit | undefined; readonly zfsPool?: ZfsPool | undefined };

/** `filesystem` with no more space than its pool has; null if that is unknown. */
export function withinPool<F extends InPool>(filesystem: F): F | null {
  const { thinPool: pool } = filesystem;
  if (pool === undefined) return filesystem;
  if (pool.sizeBytes === null || pool.freeBytes === null) return null;
  const sizeBytes = Math.min(filesystem.sizeBytes, pool.sizeBytes);
  return { ...filesystem, sizeBytes, freeBytes: Math.min(filesystem.freeBytes, pool.freeBytes, sizeBytes) };
}

/** Whether the pool is full before the filesystem is. */
export function isLimitedByPool({ freeBytes, thinPool }: InPool): boolean {
  return (thinPool?.freeBytes ?? freeBytes) < freeBytes;
}

/** A key for the pool of a filesystem on `server`; undefined if it has none. */
export function poolKeyOn(server: string | undefined, { thinPool, zfsPool }: InPool): string | undefined {
  if (thinPool !== undefined) return `${server} ${thinPool.name}`;
  return zfsPool && `${server} zfs:${zfsPool.name}`;
}

/** The total of different filesystems of one pool, or of none. */
export function sumInPool(filesystems: readonly InPool[], key: keyof Room): number {
  const sumOf = (field: keyof Room): number => filesystems.reduce((bytes, each) => bytes + each[field], 0);
  const { thinPool, zfsPool } = filesystems[0] ?? {};
  const sum = sumOf(key);
  if (thinPool !== undefined || zfsPool === undefined) return Math.min(sum, thinPool?.[key] ?? sum);
  // The size of a dataset includes its free space.
  return sum - Math.max(0, sumOf('freeBytes') - zfsPool.freeBytes);
}

/** The total of different filesystems. */
export function sumWithinPools(filesystems: Iterable<InPool & { readonly server: string }>): Room {
  const pools = Map.groupBy(filesystems, (each) => poolKeyOn(each.server, each));
  const total = (key: keyof Room): number =>
    pools.values().reduce((all, same) => all + sumInPool(same, key), 0);
  return { sizeBytes: total('sizeBytes'), freeBytes: total('freeBytes') };
}
