// The input of the placement algorithm for growths, new volumes and replacements.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import { brickSpace } from '../cluster/brick-space.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterSlot,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import { livingMembers, type PoolMember, poolOf } from '../membership/pool.ts';
import { type Shape, shapeOf } from './brick-set.ts';
import type { Reservation } from './reservations.ts';

/** The servers and slots that a policy allows; missing settings exclude nothing. */
export type PlacementRule = Partial<Policy['placement']>;

/** The common input of all placements. */
export interface PlacementGround extends PlacementRule {
  readonly cluster: Cluster;
  /** The reservations of unfinished plans. */
  readonly reserved: readonly Reservation[];
  /** A slot with less free space than this is too full from the start. */
  readonly minFreePercent: number;
  /** The same for inodes, if the filesystem has a fixed number of them. */
  readonly minFreeInodesPercent?: number;
  /** A data brick needs at least this much free space. */
  readonly minFreeBytes?: number;
  /**
   * Whether to list every slot with its verdict, given the number of placed sets; true by default. With thousands of slots this takes
   * longer than the choice itself.
   */
  readonly isExplained?: (sets: number) => boolean;
  /** Of the slots that are not chosen, only this many are listed; all by default. */
  readonly mostOthers?: number;
  /** Why the caller excludes a slot, in one sentence, whatever its other properties; null if it may be used. */
  readonly whyUnwanted?: (slot: ClusterSlot) => string | null;
  /** Why a usable slot was not taken, if the caller knows a better reason than the placement. */
  readonly whyLeft?: (slot: ClusterSlot) => string | null;
}

export interface PlacementInput extends PlacementGround {
  readonly volume: ClusterVolume;
}

/** A new volume with `sizeBytes` for files. Without `subvolumes` it gets as few as its slots allow. */
export interface NewVolume {
  readonly name: VolumeName;
  readonly shape: Shape;
  readonly options?: Volume['options'];
  readonly sizeBytes: number;
  readonly subvolumes?: number;
  /** The servers that may be used (membership/pool.ts). */
  readonly pool: readonly PoolMember[];
}

export interface PlacementRequest {
  readonly volume: VolumeName;
  /** The volume's options, which may reserve a part of each filesystem. */
  readonly options: Volume['options'];
  readonly shape: Shape;
  readonly pool: readonly PoolMember[];
  /** The volume's existing bricks, whose filesystems are not used again. */
  readonly bricks: readonly ClusterBrick[];
  /** The remaining members if one of a set is replaced; else empty. */
  readonly fixed: readonly ClusterBrick[];
  /** The number of data bricks and arbiters that each set still needs. */
  readonly missing: { readonly data: number; readonly arbiters: number };
  /** The number of the first new subvolume, from 1. */
  readonly firstNumber: number;
  /** The expected content of a data brick, in bytes. */
  readonly expectedBytes: number;
  /** Bytes that must fit on a data brick at once. */
  readonly mustHoldBytes: number;
  /** Inodes that must fit on any brick at once. */
  readonly mustHoldInodes: number;
  /** The size of the volume's smallest data brick; null if there is none to match. */
  readonly likeBytes: number | null;
  /** Whether a data brick may be much smaller than that: a small copy is better than a missing one. */
  readonly isAnySize: boolean;
}

/**
 * The needs of each new subvolume when `volume` grows. A brick is expected to hold what the volume's smallest data brick holds when the
 * volume next reaches its threshold, and less on a smaller filesystem. This need not fit at once, because new bricks begin empty.
 */
export function requestGrowth({ cluster, volume, minFreePercent }: PlacementInput): PlacementRequest {
  const likeBytes = smallestDataBrick(bricksOf(volume));
  return {
    ...newSubvolumeOf(volume),
    pool: poolOf(cluster, volume),
    expectedBytes: Math.round((likeBytes ?? 0) * (1 - minFreePercent / 100)),
    ...{ mustHoldBytes: 0, mustHoldInodes: 0, likeBytes },
  };
}

/** What any new subvolume of an existing volume has in common. */
function newSubvolumeOf(volume: ClusterVolume) {
  const { name, options } = volume.volume;
  const shape = shapeOf(volume.volume);
  return {
    ...{ volume: name, options, shape, missing: shape, fixed: [], isAnySize: false },
    bricks: bricksOf(volume),
    firstNumber: volume.subvolumes.length + 1,
  };
}

/**
 * The needs of each subvolume of a new volume with `subvolumes` subvolumes. A brick is expected to hold the size of the volume divided by
 * the subvolumes and by the data bricks of each. This must fit.
 */
export function requestVolume(
  { name, shape, options = {}, sizeBytes, pool }: NewVolume,
  subvolumes: number,
): PlacementRequest {
  const bytes = Math.ceil(sizeBytes / subvolumes / shape.dataBricks);
  return {
    ...{ volume: name, options, shape, pool, bricks: [], fixed: [], missing: shape },
    ...{ firstNumber: 1, likeBytes: null, mustHoldInodes: 0, isAnySize: false },
    expectedBytes: bytes,
    // The size is the one that `df` will show; clients cannot write all of it.
    mustHoldBytes: brickSpace({ options }, { sizeBytes: bytes, freeBytes: bytes })?.freeBytes ?? bytes,
  };
}

/**
 * The needs of a new place for `brick`, a member of subvolume `index` of `volume`. The current content of the fullest other data member
 * must fit, because it will be healed there.
 */
export function requestReplacement(
  { cluster, volume }: PlacementInput,
  index: number,
  brick: ClusterBrick,
): PlacementRequest {
  const members = volume.subvolumes[index]?.bricks ?? [];
  const fixed = members.filter((member) => member !== brick);
  const isArbiter = brick.brick.isArbiter;
  const held = fixed.filter((member) => !member.brick.isArbiter).map(({ heldBytes }) => heldBytes ?? 0);
  const bytes = held.length > 0 ? Math.max(...held) : (brick.heldBytes ?? 0);
  return {
    ...newSubvolumeOf(volume),
    // Peers that miss a dead server can still offer their own slots.
    pool: livingMembers(poolOf(cluster, volume)),
    // The disk of a dead brick may be reused, as it may be a new one. The filesystem of the brick may also be unknown.
    bricks: bricksOf(volume).filter(
      (member) => member !== brick || (member.isUp !== false && member.filesystem !== null),
    ),
    fixed,
    missing: { data: isArbiter ? 0 : 1, arbiters: isArbiter ? 1 : 0 },
    firstNumber: index + 1,
    expectedBytes: bytes,
    mustHoldBytes: bytes,
    mustHoldInodes: mostInodesUsed(fixed),
    likeBytes: smallestDataBrick(fixed),
  };
}

/**
 * The needs of a subvolume that will take over all data of subvolume `index` of `volume`. The current content of its fullest data member
 * must fit on a brick, because its files will move there.
 */
export function requestSuccessor({ cluster, volume }: PlacementInput, index: number): PlacementRequest {
  const members = volume.subvolumes[index]?.bricks ?? [];
  const bytes = Math.max(
    0,
    ...members.map(({ brick, heldBytes }) => (brick.isArbiter ? 0 : (heldBytes ?? 0))),
  );
  return {
    ...newSubvolumeOf(volume),
    pool: livingMembers(poolOf(cluster, volume)),
    expectedBytes: bytes,
    mustHoldBytes: bytes,
    mustHoldInodes: mostInodesUsed(members),
    likeBytes: smallestDataBrick(members),
  };
}

/** On the filesystem of any of `bricks`, without those that have no fixed number of inodes. */
function mostInodesUsed(bricks: readonly ClusterBrick[]): number {
  return Math.max(0, ...bricks.map(({ filesystem: fs }) => (fs === null ? 0 : fs.inodes - fs.inodesFree)));
}

/** In bytes; null if no data brick's size is known. */
function smallestDataBrick(bricks: readonly ClusterBrick[]): number | null {
  const sizes = bricks
    .filter((member) => !member.brick.isArbiter)
    .map((member) => member.sizeBytes)
    .filter((size) => size !== null);
  return sizes.length === 0 ? null : Math.min(...sizes);
}
