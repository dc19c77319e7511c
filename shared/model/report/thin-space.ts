// The space of filesystems in thin pools. Each can use all that its pool has left, so sums count a pool only once.
import type { Room, ThinLimit } from './thin-pool.ts';

type InPool = Room & { readonly thinPool?: ThinLimit | undefined };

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

/** The total of different filesystems. */
export function sumWithinPools(filesystems: Iterable<InPool & { readonly server: string }>): Room {
  const pools = Map.groupBy(filesystems, ({ server, thinPool }) => thinPool && `${server} ${thinPool.name}`);
  const total = (key: keyof Room): number =>
    pools.values().reduce((all, same) => {
      const sum = same.reduce((bytes, each) => bytes + each[key], 0);
      return all + Math.min(sum, same[0]?.thinPool?.[key] ?? sum);
    }, 0);
  return { sizeBytes: total('sizeBytes'), freeBytes: total('freeBytes') };
}
