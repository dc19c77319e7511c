// The limits of a simulation. A few lines can describe millions of disks, so they are counted before they are created.
import { parseVolumeType } from '../../../shared/model/volume/volume-type.ts';
import type { ConfigProblem } from '../../../shared/runtime/config-problems.ts';
import type { ClusterFile } from './cluster-file.ts';
import { expandNames } from './expand-names.ts';

/** More than the maximum size of a pool. */
export const mostServers = 1000;
/** Twice as many as a pool of that size usually has. */
const mostDisks = 20_000;
const mostBricks = 20_000;

/** Returns what `file` has too many of, or null. */
export function findTooMany({ servers, volumes }: ClusterFile): ConfigProblem | null {
  const groups = servers.map(({ names, disks }) => {
    const count = expandNames(names, mostServers)?.length ?? 0;
    return { servers: count, disks: count * sumOf(disks, (disk) => disk.count) };
  });
  const bricks = sumOf(volumes, ({ shape, subvolumes = 0 }) => {
    const type = parseVolumeType(shape);
    return typeof type === 'string' ? 0 : subvolumes * (type.disperseCount || type.replicaCount);
  });
  const limits = [
    ['/servers', 'servers', sumOf(groups, (group) => group.servers), mostServers],
    ['/servers', 'disks', sumOf(groups, (group) => group.disks), mostDisks],
    ['/volumes', 'bricks', bricks, mostBricks],
  ] as const;
  const exceeded = limits.find(([, , count, limit]) => count > limit);
  if (exceeded === undefined) return null;
  const [pointer, what, count, limit] = exceeded;
  return { pointer, sentence: `${count} ${what} exceed the limit of ${limit}` };
}

function sumOf<T>(items: readonly T[], numberOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + numberOf(item), 0);
}
