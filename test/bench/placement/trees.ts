// The trees on which placements are compared: equal disks, unequal disks, and racks.
import { tebibyte } from '../../support/clusters/large-cluster.ts';
import type { Tree } from './crush.ts';

/** `count` servers in turn in `racks` racks (0: in no zone), whose disks have these sizes in TiB. */
export function treeOf(
  name: string,
  count: number,
  racks: number,
  disks: (server: number) => readonly number[],
): Tree {
  const servers = Array.from({ length: count }, (_, index) => ({
    zone: racks === 0 ? null : `rack${index % racks}`,
    disks: disks(index).map((size) => size * tebibyte),
  }));
  return { name, servers };
}

const unequal = [
  [4, 4, 8, 8],
  [16, 16],
  [8, 8, 8, 8, 8, 8],
  [4, 10, 16],
];

export const trees: readonly Tree[] = [
  treeOf('30 servers, equal disks', 30, 0, () => [10, 10, 10, 10]),
  treeOf('30 servers, unequal disks', 30, 0, (server) => unequal[server % 4] ?? []),
  treeOf('60 servers in 6 racks, equal disks', 60, 6, () => [10, 10, 10, 10]),
  treeOf('60 servers in 6 racks, unequal disks', 60, 6, (server) => unequal[(server >> 1) % 4] ?? []),
];

/** The bytes of all disks. */
export function totalOf({ servers }: Tree): number {
  return sum(servers.flatMap(({ disks }) => disks));
}

/** 0 for none. */
export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
