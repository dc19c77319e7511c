// A brick as its own server sees it: its process, its port, and whether its disk is really mounted.

import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeId, VolumeName } from '../names.ts';
import { inPlace, Nullable, OneOf } from '../schema.ts';
import { mostShares } from '../share/share.ts';
import { Leftover, mostUsageRows, UsageRefresh } from './brick-usage.ts';
import { BrickWalk } from './brick-walk.ts';
import { BrickCrash, Mending } from './crash.ts';
import { DamagedFiles } from './damaged-files.ts';
import { BrickDirectoryQuota, mostDirectoryQuotas } from './directory-quota.ts';
import { Fence } from './fence.ts';
import { HealInspection } from './heal-entries.ts';
import { InheritedAcls } from './inherited-acls.ts';
import { Layers } from './layer.ts';
import { BrickLocks } from './locks.ts';
import { LostDisk } from './lost-disk.ts';
import { BrickReplica, mostSessions } from './replication.ts';
import { BrickWaste } from './waste.ts';

/** The maximum in a report. */
export const mostBricks = 1000;

const Port = Type.Integer({ minimum: 1, maximum: 65535 });

/**
 * The age in ms from which an entry in a heal index counts as pending. A younger one may belong to a file that is just being written, and
 * Gluster then removes the entry within seconds.
 */
export const lingeringMs = 60_000;

/** The quota on the root of the volume, as stored on one brick. */
export const BrickQuota = Type.Object({
  /** The limit for the whole volume. Null if there is none. */
  limitBytes: Nullable(Type.Integer({ minimum: 0 })),
  /** The usage of this brick as counted by quota. Null until it is counted. */
  usedBytes: Nullable(Type.Integer({ minimum: 0 })),
});
export type BrickQuota = Static<typeof BrickQuota>;

/** A directory below /shares of the volume, as stored on one brick. */
export const BrickShare = Type.Object({ name: Type.String({ maxLength: 255 }), ...BrickQuota.properties });
export type BrickShare = Static<typeof BrickShare>;

export const mostOtherData = 5;

/** Agents stop counting deleted files here. */
export const mostDeletedFiles = 1_000;

/** The files of a brick that were deleted while a client has them open, and their space on it. */
const DeletedFiles = Type.Object({
  count: Type.Integer({ minimum: 0 }),
  bytes: Type.Integer({ minimum: 0 }),
});
export type DeletedFiles = Static<typeof DeletedFiles>;

/** What was last read from a brick that no longer answers. */
export const LastKnown = Type.Object({
  pendingHeals: Type.Integer({ minimum: 0 }),
  /** Estimated, with the directories. Null if they were not counted. */
  files: Nullable(Type.Integer({ minimum: 0 })),
  /** Some of the paths on its disk that belong to no brick. Missing if that is unknown. */
  otherData: Type.Optional(Type.Array(Type.String({ maxLength: 4096 }), { maxItems: mostOtherData })),
});
export type LastKnown = Static<typeof LastKnown>;

/** The newest of each brick are reported. */
export const mostRefusals = 16;

/** A host that was not allowed to mount a directory of the volume, and the minute of its last attempt in ms since 1970. */
export const Refusal = Type.Object({
  address: Type.String({ maxLength: 45 }),
  directory: Type.String({ maxLength: 256 }),
  at: Type.Integer({ minimum: 0 }),
});
export type Refusal = Static<typeof Refusal>;

export const Brick = Type.Object({
  volume: VolumeName,
  volumeId: VolumeId,
  path: AbsolutePath,
  /** Whether the brick has a running glusterfsd process. Null if unknown. */
  isUp: Nullable(Type.Boolean()),
  pid: Nullable(Type.Integer({ minimum: 1 })),
  /** Changes at each start of the brick, so it must not be stored. */
  port: Nullable(Port),
  /** The mount point of the filesystem that contains `path`. Null if the path is inaccessible. */
  mountPoint: Nullable(AbsolutePath),
  /** The mount point of an unmounted disk, if `path` is below it on the root filesystem. */
  missingDisk: Type.Optional(AbsolutePath),
  /** Missing if its disk works, or if that is unknown. */
  lostDisk: Type.Optional(LostDisk),
  /** Only while it cannot be read. */
  lastKnown: Type.Optional(LastKnown),
  /** Set while its copies are unproved after a crash. */
  crash: Type.Optional(BrickCrash),
  /** When its process was first seen after its last interruption, ms since 1970. Missing if none is known. */
  restartedAt: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Set while Mortar keeps it from starting. */
  fence: Type.Optional(Fence),
  mending: Type.Optional(Mending),
  /** Whether trusted.glusterfs.volume-id on `path` matches the volume. Null if the attribute is unreadable. */
  hasVolumeId: Nullable(Type.Boolean()),
  /** Entries in .glusterfs/indices/xattrop: the pending heals from this brick. Null if unknown. */
  pendingHeals: Nullable(Type.Integer({ minimum: 0 })),
  /**
   * The part of them that is at least a minute old (`lingeringMs`), which excludes files that are written briefly. Null if unknown.
   */
  lingeringHeals: Type.Optional(Nullable(Type.Integer({ minimum: 0 }))),
  /** Null unless the coordinator has inquired about them. Missing without a process. */
  locks: Type.Optional(Nullable(BrickLocks)),
  /** Only while the coordinator inquires about the pending heals of its set. */
  heals: Type.Optional(HealInspection),
  /**
   * Whether all lingering entries belong to files that are in use or were deleted, and show no missed write. Only reported for a
   * dispersed volume. Null if unknown. Missing without lingering entries.
   */
  isOnlyBusy: Type.Optional(Nullable(Type.Boolean())),
  /** If so, a hash of these files and their state. They need no heal if it is the same on all bricks of the set. */
  busyHash: Type.Optional(Type.String({ maxLength: 64 })),
  /**
   * The number of files and directories whose GFID begins with one of the first 1, 4, 16, 64 and 256 byte values. The list ends at the
   * first number that is large enough for a comparison. All bricks of a set have equal numbers, so a brick that is not healed yet has lower
   * ones. Null if unknown.
   */
  held: Type.Optional(Nullable(Type.Array(Type.Integer({ minimum: 0 }), { maxItems: 5, ...inPlace }))),
  /** About how many of them are directories. Missing if the brick has few entries, or if unknown. */
  directories: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Whether the directory exists without .glusterfs, as on a new disk. Missing if not. */
  isBlank: Type.Optional(Type.Boolean()),
  /** Whether the directory has files, but lacks .glusterfs or a volume ID. Missing if not. */
  hasLooseFiles: Type.Optional(Type.Boolean()),
  /** Whether the root directory has only hidden entries, as after `rm -r *`. Missing if the brick has hardly any files in `held`, or if unknown. */
  isRootEmpty: Type.Optional(Type.Boolean()),
  /** Whether it stores shards of files. Missing if not, or if unknown. */
  hasShards: Type.Optional(Type.Boolean()),
  /** Whether the root directory has mode 000. Missing if not, or if unknown. */
  isRootLocked: Type.Optional(Type.Boolean()),
  /** How many of the two POSIX ACLs, access and default, the root directory has. Missing if unknown. */
  rootAclCount: Type.Optional(Type.Integer({ minimum: 0, maximum: 2 })),
  /** Whether its root directory has a commit hash, which each change of the layout leaves. Missing if not, or if unknown. */
  hasCommitHash: Type.Optional(Type.Boolean()),
  /** Whether the self-heal daemon of the volume on this server has ended while the brick is up. Missing if not, or if unknown. */
  isHealDaemonDown: Type.Optional(Type.Boolean()),
  /** The signal with which its process has crashed. Missing if it runs, was stopped or killed. */
  fatalSignal: Type.Optional(Type.Integer({ minimum: 0 })),
  /** The same for the self-heal daemon, with `isHealDaemonDown`. */
  healDaemonSignal: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Why the health check of GlusterFS has stopped it. Missing if it runs, or has ended otherwise. */
  failedCheck: Type.Optional(OneOf(['no-space', 'other'] as const)),
  /** Whether writes to its disk hang. That can last after the process was killed. Missing as above. */
  isDiskHanging: Type.Optional(Type.Boolean()),
  /** Whether the bit rot detection of GlusterFS has marked files on the brick as corrupt. Missing as above. */
  hasCorruptFiles: Type.Optional(Type.Boolean()),
  corruptFiles: Type.Optional(DamagedFiles),
  /** Of the last day, newest first. Missing if there are none. */
  refused: Type.Optional(Type.Array(Refusal, { maxItems: mostRefusals })),
  /** Null if unknown. Missing if there are none. */
  deletedFiles: Type.Optional(Nullable(DeletedFiles)),
  /** On a dispersed brick: the former paths of some files that a rename has replaced and that programs still write to. */
  replacedFiles: Type.Optional(Type.Array(Type.String({ maxLength: 1024 }), { minItems: 1, maxItems: 10 })),
  /** The number by which the brick divides its space in `df` (shared-brick-count). Missing if it is 1. */
  sharers: Type.Optional(Type.Integer({ minimum: 2 })),
  /** Files that were written to the brick outside GlusterFS. Null before the first walk. */
  walk: Type.Optional(Nullable(BrickWalk)),
  /** Only the first brick of an added subvolume has them. Missing if none are known. */
  inheritedAcls: Type.Optional(InheritedAcls),
  /** Missing until an operator has asked for a count of its usage. */
  usageRefresh: Type.Optional(UsageRefresh),
  /** Missing if the walk of its agent is turned off. */
  waste: Type.Optional(BrickWaste),
  /** Missing unless the device of its filesystem could be larger. */
  layers: Type.Optional(Layers),
  /** The former bricks on its filesystem. Only one brick of each filesystem has them, and none before the search has ended. */
  leftovers: Type.Optional(Type.Array(Leftover, { maxItems: mostUsageRows })),
  /**
   * Whether the root directory is dirty (trusted.afr.dirty). On a new brick this lasts until it has been compared with the others; on any
   * brick it is true for moments while a client creates something there. Null if unknown.
   */
  isRootDirty: Type.Optional(Nullable(Type.Boolean())),
  /** Whether the heal index shows that another brick lacks a part of the root directory. Null if unknown. */
  isRootMarked: Type.Optional(Nullable(Type.Boolean())),
  /** The quota data on the root directory. Null if unknown. */
  quota: Type.Optional(Nullable(BrickQuota)),
  /** Only for volumes with a quota. Null if unknown. */
  shares: Type.Optional(Nullable(Type.Array(BrickShare, { maxItems: mostShares, ...inPlace }))),
  /** The limits that neither `quota` nor `shares` has. Only for volumes with a quota. Null if unknown. */
  directoryQuotas: Type.Optional(
    Nullable(Type.Array(BrickDirectoryQuota, { maxItems: mostDirectoryQuotas, ...inPlace })),
  ),
  /** Set if `directoryQuotas` leaves some out. */
  hasUnreadQuotas: Type.Optional(Type.Boolean()),
  /** Only for volumes with geo-replication sessions: the worker of each. Null if unknown. */
  replicas: Type.Optional(Nullable(Type.Array(BrickReplica, { maxItems: mostSessions }))),
});
export type Brick = Static<typeof Brick>;

/** Agents stop counting pending heals here, so the real number may be higher. */
export const mostPendingHeals = 100_000;

/** For each number in `held`, how many of the 256 first bytes of a GFID it covers. */
export const heldSteps: readonly number[] = [1, 4, 16, 64, 256];

/** The number of files and directories on a brick, estimated from `held`. */
export function estimateFiles(held: readonly number[]): number {
  return (held.at(-1) ?? 0) * (256 / (heldSteps[held.length - 1] ?? 256));
}

/** Whether the report of a brick shows its own content, and not that of an empty directory in its place. */
export function isRead({ pendingHeals, lostDisk, isBlank }: Brick): boolean {
  return pendingHeals != null && lostDisk === undefined && isBlank !== true;
}

/** The newest facts about the content of a brick; undefined if it was never read. */
export function lastKnownOf(brick: Brick): LastKnown | undefined {
  const { pendingHeals, held, lastKnown } = brick;
  return isRead(brick)
    ? { pendingHeals: pendingHeals ?? 0, files: held ? estimateFiles(held) : null }
    : lastKnown;
}
