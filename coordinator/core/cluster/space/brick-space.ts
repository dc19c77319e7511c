// The space that a brick reports to clients, computed as in Gluster (posix_statfs): storage.reserve is subtracted from the free space, and
// the bricks of one volume on one filesystem share its space evenly. A mount shows the sum, but does not know that a thin
// pool may have less.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Filesystem } from '../../../../shared/model/report/filesystem.ts';
import { withinPool } from '../../../../shared/model/report/thin-space.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import type { BrickSpace, ClusterSlot } from '../cluster.ts';

export const unknownSpace = { sizeBytes: null, freeBytes: null, heldBytes: null, reservedBytes: null };

/** More than any filesystem uses for itself when it is empty. */
const mostOverheadShare = 0.02;

/**
 * What the filesystem of a slot without bricks uses for itself. The bytes that the members of a set hold contain the same, so a copy of them
 * does not need it again.
 */
export function unusedOverhead({ filesystem, bricks }: Pick<ClusterSlot, 'filesystem' | 'bricks'>): number {
  if (filesystem === null || filesystem.isRoot || filesystem.thinPool || bricks.length > 0) return 0;
  const { sizeBytes, freeBytes, rootFreeBytes = 0 } = filesystem;
  return Math.min(sizeBytes - freeBytes - rootFreeBytes, sizeBytes * mostOverheadShare);
}

/** Gluster's default, in percent. */
const defaultReserve = '1';

/**
 * The space of a brick of `volume` on `filesystem`, which holds `bricks` bricks of the volume; null if storage.reserve has an invalid
 * value, or the fill of its thin pool is unknown.
 */
export function brickSpace(
  { options }: Pick<Volume, 'options'>,
  filesystem: Pick<Filesystem, 'sizeBytes' | 'freeBytes' | 'rootFreeBytes' | 'usage' | 'thinPool'>,
  bricks = 1,
): BrickSpace | null {
  const reserveOf = parseReserve(options);
  const limit = withinPool(filesystem);
  if (reserveOf === null || limit === null) return null;
  const { sizeBytes, freeBytes, rootFreeBytes = 0 } = filesystem;
  const unusedBytes = freeBytes + rootFreeBytes;
  const heldBytes = sizeBytes - unusedBytes - systemBytesOf(sizeBytes - unusedBytes, filesystem.usage);
  const unreservedBytes = Math.max(0, unusedBytes - reserveOf(sizeBytes));
  // A pool that ends before the reserve begins keeps nothing for it.
  const backedBytes = limit.freeBytes < freeBytes ? limit.freeBytes : unusedBytes;
  const reservedBytes = Math.max(0, backedBytes - unreservedBytes);
  const systemBytes = limit.sizeBytes - backedBytes - heldBytes;
  const share = (bytes: number): number => Math.floor(bytes / bricks);
  return {
    sizeBytes: share(limit.sizeBytes),
    freeBytes: share(Math.min(limit.freeBytes, unreservedBytes)),
    heldBytes: share(heldBytes),
    ...(systemBytes > 0 && { systemBytes: share(systemBytes) }),
    reservedBytes: share(reservedBytes),
  };
}

/** Since the measurement, new bytes count as the bricks' and freed ones as the system's, so a copy of a brick gets too much room rather than too little. */
function systemBytesOf(usedBytes: number, usage: Filesystem['usage']): number {
  const { bytes = 0, otherBytes = 0 } = usage?.bricks ?? {};
  return Math.max(0, Math.min(otherBytes, usedBytes - bytes));
}

const parseReserve = memoize((options: Volume['options']) =>
  parseSpaceLimit(options['storage.reserve'] ?? defaultReserve),
);

export function hasNoReserve({ options }: Volume): boolean {
  return Number.parseFloat(options['storage.reserve'] ?? defaultReserve) === 0;
}

/** The bytes that an option keeps free of a given size; null if it is invalid. Values below 100 are percentages, whatever their unit. */
export function parseSpaceLimit(text: string): ((sizeBytes: number) => number) | null {
  const [, number, unit = ''] = /^\s*(\d+(?:\.\d*)?|\.\d+)(%|[KMGTP]B?)?$/i.exec(text) ?? [];
  if (number === undefined) return null;
  const value = Number(number) * 1024 ** Math.max(0, ' KMGTP'.indexOf(unit.charAt(0).toUpperCase()));
  return value < 100 ? (sizeBytes) => Math.round((sizeBytes * value) / 100) : () => Math.round(value);
}
