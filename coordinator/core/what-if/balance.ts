// Measures how evenly a cluster is filled over its zones, servers and filesystems, and how its copies are spread.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { copysetsOf, scatterWidthOf } from '../placement/copysets.ts';

/** Statistics of fills, in percent; all 0 if there are none. */
export interface Spread {
  readonly least: number;
  readonly mean: number;
  readonly most: number;
  /** The standard deviation, in percentage points. */
  readonly deviation: number;
}

export interface Fill {
  readonly name: string;
  readonly usedBytes: number;
  readonly sizeBytes: number;
  readonly percent: number;
}

export interface Balance {
  /** By full path; servers without a zone are in "". */
  readonly zones: readonly Fill[];
  readonly servers: readonly Fill[];
  readonly overZones: Spread;
  readonly overServers: Spread;
  readonly overFilesystems: Spread;
  /** The number of different sets of servers that hold subvolumes. */
  readonly copysets: number;
  /** The largest number of other servers that one server shares subvolumes with. */
  readonly scatterWidth: number;
}

/** The fill of the slots' filesystems; for an offline server by its last report. */
export function balanceOf(cluster: Cluster): Balance {
  const zoneOf = new Map(cluster.servers.map(({ name, zone }) => [name, zone ?? '']));
  const filesystems = cluster.slots.flatMap(({ server, filesystem }) => {
    if (filesystem === null) return [];
    const { sizeBytes, freeBytes, mountPoint } = filesystem;
    const fill = { sizeBytes, usedBytes: sizeBytes - freeBytes };
    return [{ ...fill, server, zone: zoneOf.get(server) ?? '', place: `${server}:${mountPoint}` }];
  });
  const zones = fillsBy(filesystems, ({ zone }) => zone);
  const servers = fillsBy(filesystems, ({ server }) => server);
  const copysets = copysetsOf(cluster);
  return {
    zones,
    servers,
    overZones: spreadOf(zones),
    overServers: spreadOf(servers),
    overFilesystems: spreadOf(fillsBy(filesystems, ({ place }) => place)),
    copysets: copysets.size,
    scatterWidth: scatterWidthOf(copysets),
  };
}

export function spreadOf(fills: readonly { readonly percent: number }[]): Spread {
  if (fills.length === 0) return { least: 0, mean: 0, most: 0, deviation: 0 };
  const values = fills.map(({ percent }) => percent);
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / values.length;
  return {
    least: Math.min(...values),
    mean: rounded(mean),
    most: Math.max(...values),
    deviation: rounded(Math.sqrt(variance)),
  };
}

interface Filled {
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

function fillsBy<T extends Filled>(items: readonly T[], nameOf: (item: T) => string): Fill[] {
  const groups = new Map<string, Filled>();
  for (const item of items) {
    const sum = groups.get(nameOf(item)) ?? { sizeBytes: 0, usedBytes: 0 };
    groups.set(nameOf(item), {
      sizeBytes: sum.sizeBytes + item.sizeBytes,
      usedBytes: sum.usedBytes + item.usedBytes,
    });
  }
  return sortedByText(groups, ([name]) => name).map(([name, { sizeBytes, usedBytes }]) => ({
    name,
    usedBytes,
    sizeBytes,
    percent: sizeBytes === 0 ? 0 : rounded((100 * usedBytes) / sizeBytes),
  }));
}

/** Two decimals, because more would suggest a false precision. */
function rounded(value: number): number {
  return Math.round(value * 100) / 100;
}
