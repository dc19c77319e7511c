// The space of a volume from the values of its bricks: for each subvolume, for all together, and as a mount shows it.

import type { Space } from '../../../../shared/model/plan/plan.ts';
import { dataBricksPerSubvolume, type Volume } from '../../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, MountedSpace, Subvolume, VolumeQuota } from '../cluster.ts';
import { unknownSpace } from './brick-space.ts';

/** The size is that of the smallest data member, the free space that of the fullest, each times the data bricks. */
export function viewSubvolume(index: number, bricks: readonly ClusterBrick[], dataBricks: number): Subvolume {
  const data = bricks.filter((member) => !member.brick.isArbiter);
  const size = smallest(data.map((member) => member.sizeBytes));
  const free = smallest(data.map((member) => member.freeBytes));
  if (size === null || free === null) return { index, bricks, ...unknownSpace, freePercent: null };
  const unused = data.map(
    (member) => (member.sizeBytes ?? 0) - (member.heldBytes ?? 0) - (member.systemBytes ?? 0),
  );
  const used = size - Math.min(...unused);
  const held = Math.min(used, Math.max(...data.map((member) => member.heldBytes ?? 0)));
  const reserved = data.map((member) => member.reservedBytes ?? 0);
  return {
    index,
    bricks,
    sizeBytes: size * dataBricks,
    freeBytes: free * dataBricks,
    freePercent: (100 * free) / size,
    heldBytes: held * dataBricks,
    ...(used > held && { systemBytes: (used - held) * dataBricks }),
    reservedBytes: Math.max(...reserved) * dataBricks,
  };
}

function smallest(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length < values.length || known.length === 0 ? null : Math.min(...known);
}

/**
 * The share of free inodes on the subvolume's worst brick. Arbiters count too, as they have one inode per file. A filesystem without a limit,
 * such as btrfs, has all of them free. Null if no filesystem is known.
 */
export function freeInodesPercentOf({ bricks }: Subvolume): number | null {
  const shares = bricks.flatMap(({ filesystem }) =>
    filesystem === null
      ? []
      : filesystem.inodes === 0
        ? 100
        : (100 * filesystem.inodesFree) / filesystem.inodes,
  );
  return shares.length === 0 ? null : Math.min(...shares);
}

/** The subvolume with the smallest free percentage, the first of several; null if any is unknown. */
export function fullestOf(subvolumes: readonly Subvolume[]): Subvolume | null {
  let fullest: Subvolume | null = null;
  for (const subvolume of subvolumes) {
    if (subvolume.freePercent === null) return null;
    if (fullest === null || subvolume.freePercent < (fullest.freePercent ?? 0)) fullest = subvolume;
  }
  return fullest;
}

/** The total of all subvolumes; null if one is unknown. */
export function spaceOf(volume: Volume, subvolumes: readonly Subvolume[]): Space | null {
  const sum = sumSpace(subvolumes);
  return sum && { subvolumes: subvolumes.length, bricks: volume.bricks.length, ...sum };
}

/** The size and the free space of `subvolumes`; null if one is unknown. */
export function sumSpace(
  subvolumes: readonly Pick<Subvolume, 'sizeBytes' | 'freeBytes'>[],
): Pick<Space, 'sizeBytes' | 'freeBytes'> | null {
  let sizeBytes = 0;
  let freeBytes = 0;
  for (const subvolume of subvolumes) {
    if (subvolume.sizeBytes === null || subvolume.freeBytes === null) return null;
    sizeBytes += subvolume.sizeBytes;
    freeBytes += subvolume.freeBytes;
  }
  return { sizeBytes, freeBytes };
}

/**
 * `whole` by only those of its bricks whose space is known, for example while a server is offline. Unknown bricks can only reduce the free
 * space, so a subvolume that looks full is full.
 */
export function knownPartOf(whole: ClusterVolume): ClusterVolume {
  const parts = whole.subvolumes.map((subvolume) =>
    viewWithout(
      subvolume,
      dataBricksPerSubvolume(whole.volume),
      ({ server, sizeBytes }) => server?.isFresh !== true || sizeBytes === null,
    ),
  );
  if (parts.every((part, at) => part === whole.subvolumes[at])) return whole;
  const subvolumes = parts.filter(({ freePercent }) => freePercent !== null);
  const space = subvolumes.length === 0 ? null : spaceOf(whole.volume, subvolumes);
  return { ...whole, subvolumes, space, fullest: fullestOf(subvolumes) };
}

/** A subvolume without its `missing` bricks; the same object if there are none. */
function viewWithout(
  subvolume: Subvolume,
  dataBricks: number,
  missing: (brick: ClusterBrick) => boolean,
): Subvolume {
  const bricks = subvolume.bricks.filter((brick) => !missing(brick));
  return bricks.length === subvolume.bricks.length
    ? subvolume
    : viewSubvolume(subvolume.index, bricks, dataBricks);
}

/**
 * The space that a mount shows: all subvolumes together, or less if the quota is lower. Like a client, it ignores bricks that are down with
 * a lost disk if the others are enough to read the files. Null if unknown.
 */
export function mountedSpace(
  volume: Volume,
  subvolumes: readonly Subvolume[],
  quota: VolumeQuota,
): MountedSpace | null {
  if (quota.kind === 'unknown' && quota.isShown) return null;
  const dataBricks = dataBricksPerSubvolume(volume);
  const sum = { sizeBytes: 0, freeBytes: 0, usedBytes: 0, reservedBytes: 0 };
  for (const subvolume of subvolumes) {
    const isKnown = subvolume.sizeBytes !== null;
    // A lost disk makes the space of its subvolume unknown.
    const reporting = isKnown ? subvolume : viewWithout(subvolume, dataBricks, isLost);
    if (!isKnown && reporting.bricks.filter(({ brick }) => !brick.isArbiter).length < dataBricks) return null;
    const { sizeBytes, freeBytes, heldBytes, reservedBytes } = reporting;
    if (sizeBytes === null || freeBytes === null || heldBytes === null || reservedBytes === null) return null;
    sum.sizeBytes += sizeBytes;
    sum.freeBytes += freeBytes;
    // A filesystem also counts blocks as used that were never written, and so take nothing from a thin pool.
    const isThin = reporting.bricks.some(({ filesystem }) => filesystem?.thinPool !== undefined);
    sum.usedBytes += isThin
      ? sizeBytes - freeBytes
      : heldBytes + (reporting.systemBytes ?? 0) + reservedBytes;
    sum.reservedBytes += reservedBytes;
  }
  if (quota.kind !== 'set' || !quota.isShown) return sum;
  const sizeBytes = Math.min(quota.limitBytes, sum.sizeBytes);
  const freeBytes = Math.min(quota.freeBytes, sum.freeBytes);
  return { sizeBytes, freeBytes, usedBytes: sizeBytes - freeBytes, reservedBytes: 0 };
}

function isLost({ isUp, sizeBytes }: ClusterBrick): boolean {
  return isUp === false && sizeBytes === null;
}
