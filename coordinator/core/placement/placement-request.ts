// The input of the placement algorithm for growths, new volumes and replacements.

import type { VolumeName } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterSlot,
  type ClusterVolume,
} from '../cluster/cluster.ts';
import type { IoNeed } from '../cluster/disks/io-limits.ts';
import { brickSpace } from '../cluster/space/brick-space.ts';
import { areThin } from '../cluster/space/thin-pools.ts';
import { inodesToCopy, mostInodesPerBrick } from '../cluster/space/used-inodes.ts';
import { livingMembers, type PoolMember, poolOf } from '../pool/pool.ts';
import { type Shape, shapeOf } from './brick-set.ts';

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
  /** The servers that may be used (pool/pool.ts). */
  readonly pool: readonly PoolMember[];
}

export interface PlacementRequest extends IoNeed {
  readonly volume: VolumeName;
  /** The volume's options, which may reserve a part of each filesystem. */
  readonly options: Volume['options'];
  readonly shape: Shape;
  readonly pool: readonly PoolMember[];
  /** The volume's existing bricks, whose filesystems only arbiters may share. */
  readonly bricks: readonly ClusterBrick[];
  /** The one among them that is replaced, and so must leave its filesystem. */
  readonly replaced?: ClusterBrick;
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
  /** The inodes that an arbiter is expected to take: those of the subvolume with the most files. */
  readonly arbiterInodes: number;
  /** The size of the volume's smallest data brick; null if there is none to match. */
  readonly likeBytes: number | null;
  /** Whether the volume's bricks are in thin pools. */
  readonly isThin: boolean;
  /** Whether a data brick may be much smaller than the others, or not thin: such a copy is better than a missing one. */
  readonly isAnySize: boolean;
  /** The types of the filesystems whose files the new bricks get; empty if there are none to match. */
  readonly likeTypes: ReadonlySet<string>;
}

/**
 * The needs of each new subvolume when `volume` grows. A brick is expected to hold what the volume's smallest data brick holds when the
 * volume next reaches its threshold, and less on a smaller filesystem. This need not fit at once, because new bricks begin empty.
 */
export function requestGrowth({ cluster, volume, minFreePercent }: PlacementInput): PlacementRequest {
  const request = newSubvolumeOf(volume, poolOf(cluster, volume), bricksOf(volume));
  return { ...request, expectedBytes: Math.round((request.likeBytes ?? 0) * (1 - minFreePercent / 100)) };
}

/** A further subvolume of `volume` that begins empty. Its data bricks match the smallest one of `like`. */
function newSubvolumeOf(
  volume: ClusterVolume,
  pool: readonly PoolMember[],
  like: readonly ClusterBrick[],
): PlacementRequest {
  const { name, options } = volume.volume;
  const alike = new Set(like);
  const sizes = like.flatMap(({ brick, sizeBytes }) => (brick.isArbiter ? [] : (sizeBytes ?? [])));
  return {
    ...firstSubvolumeOf({ name, options, shape: shapeOf(volume.volume), pool }),
    bricks: bricksOf(volume),
    firstNumber: volume.subvolumes.length + 1,
    arbiterInodes: mostInodesPerBrick(volume),
    isThin: areThin(bricksOf(volume)),
    ioSets: volume.subvolumes.flatMap(({ bricks }) =>
      bricks.some((each) => alike.has(each)) ? [bricks] : [],
    ),
    likeBytes: sizes.length === 0 ? null : Math.min(...sizes),
    likeTypes: new Set(
      like.flatMap(({ brick, filesystem }) => (brick.isArbiter ? [] : (filesystem?.type ?? []))),
    ),
  };
}

/** A subvolume without any needs beyond its shape. */
function firstSubvolumeOf({
  name,
  options = {},
  shape,
  pool,
}: Omit<NewVolume, 'sizeBytes'>): PlacementRequest {
  return {
    volume: name,
    options,
    shape,
    pool,
    bricks: [],
    fixed: [],
    missing: shape,
    firstNumber: 1,
    expectedBytes: 0,
    mustHoldBytes: 0,
    mustHoldInodes: 0,
    arbiterInodes: 0,
    likeBytes: null,
    isThin: false,
    isAnySize: false,
    likeTypes: new Set(),
    ioSets: [],
  };
}

/**
 * The needs of each subvolume of a new volume with `subvolumes` subvolumes. A brick is expected to hold the size of the volume divided by
 * the subvolumes and by the data bricks of each. This must fit.
 */
export function requestVolume(volume: NewVolume, subvolumes: number): PlacementRequest {
  const request = firstSubvolumeOf(volume);
  const bytes = Math.ceil(volume.sizeBytes / subvolumes / volume.shape.dataBricks);
  // The size is the one that `df` will show; clients cannot write all of it.
  const mustHoldBytes = brickSpace(request, { sizeBytes: bytes, freeBytes: bytes })?.freeBytes ?? bytes;
  return { ...request, expectedBytes: bytes, mustHoldBytes };
}

/**
 * The needs of a new place for `brick`, a member of subvolume `index` of `volume`. The current content of the fullest other data member
 * must fit, because it will be healed there, and so must `extraBytes`.
 */
export function requestReplacement(
  input: PlacementInput,
  index: number,
  brick: ClusterBrick,
  extraBytes = 0,
): PlacementRequest {
  const fixed = input.volume.subvolumes[index]?.bricks.filter((member) => member !== brick) ?? [];
  const { isArbiter } = brick.brick;
  const held = fixed.filter((member) => !member.brick.isArbiter).map(({ heldBytes }) => heldBytes ?? 0);
  return {
    ...requestCopy(input, fixed, extraBytes + (held.length > 0 ? Math.max(...held) : (brick.heldBytes ?? 0))),
    // The disk of a dead brick may be reused, as it may be a new one. The filesystem of the brick may also be unknown.
    bricks: bricksOf(input.volume).filter(
      (member) => member !== brick || (member.isUp !== false && member.filesystem !== null),
    ),
    replaced: brick,
    fixed,
    missing: { data: isArbiter ? 0 : 1, arbiters: isArbiter ? 1 : 0 },
    firstNumber: index + 1,
  };
}

/** The needs of bricks that get the content of `sources` at once, which is `bytes` on each data brick. */
export function requestCopy(
  { cluster, volume }: PlacementInput,
  sources: readonly ClusterBrick[],
  bytes: number,
): PlacementRequest {
  return {
    // Peers that miss a dead server can still offer their own slots.
    ...newSubvolumeOf(volume, livingMembers(poolOf(cluster, volume)), sources),
    expectedBytes: bytes,
    mustHoldBytes: bytes,
    mustHoldInodes: inodesToCopy(sources),
  };
}

/** The slots that `policy` allows for new subvolumes of `volume`, which must begin above its thresholds. */
export function rulesOf(
  { level, placement }: Policy,
  volume: Volume,
): Omit<PlacementGround, 'cluster' | 'reserved'> {
  return {
    minFreePercent: level.freePercent,
    minFreeInodesPercent: level.freeInodesPercent,
    minFreeBytes: Math.ceil((level.freeBytes ?? 0) / shapeOf(volume).dataBricks),
    ...placement,
  };
}

export interface Reservation {
  readonly server: string;
  readonly mountPoint: string;
  /** The volume of the future brick. No other brick of it is placed on the same filesystem, unless both are arbiters. */
  readonly volume: string;
  /** The directory of the brick, if it is an arbiter. */
  readonly arbiterPath?: string | undefined;
  /** The expected content of the brick. */
  readonly bytes: number;
  /** Bricks with the same source share these bytes (`sourceOf`). */
  readonly source?: string | undefined;
  /** Whether its bytes affect only the ranking, not whether a brick fits. */
  readonly isProposal: boolean;
}
