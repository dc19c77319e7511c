// A step is one idempotent change on one server. The compiler ensures that every table over StepKind is complete: the rules in the
// coordinator, and the verbs in the privileged process.

import { type Static, Type } from 'typebox';
import { AbsolutePath, NewVolumeName, PeerUuid, ServerName, VolumeId, VolumeName } from '../names.ts';
import { KeepFreePercent } from '../report/slot.ts';
import { ThinPoolName } from '../report/thin-pool.ts';
import { Nullable, OneOf } from '../schema.ts';
import { throttles } from '../volume/throttles.ts';
import { optionValue } from '../volume/volume-options.ts';
import { volumeCounts } from '../volume/volume-type.ts';
import { AddCopies } from './add-copies.ts';
import { RecordFiles, TakeCensus, VerifyFiles } from './census-steps.ts';
import { ExtendThinPool, MarkDirectories, ReclaimSpace, ResumeHeals, TrimThinPool } from './chore-steps.ts';
import { DiscardCopies, HealEntries, SaveCopies } from './copy-steps.ts';
import { crashSteps } from './crash-steps.ts';
import { FormatDisk, MountDisk, ReleaseDisk } from './disk-steps.ts';
import { RestartGlusterd, RestorePeers } from './glusterd-steps.ts';
import { BrickName, NewBrick } from './goal.ts';
import { LevelCopies } from './level-copies.ts';
import { MakeBrickDirectory } from './make-brick-directory.ts';
import { DetachPeer, ProbePeer, StartGlusterd } from './pool-steps.ts';
import { ProveExpansion } from './proof-step.ts';
import { ProvideDisk } from './provided-disk.ts';
import { RepairFiles } from './repair-files.ts';
import { savedSteps } from './saved-steps.ts';
import { ScrubBrick } from './scrub-steps.ts';
import { CreateSession, StartSession } from './session-steps.ts';
import { SetShare } from './set-share.ts';
import { CreateSnapshot, DeleteSnapshot } from './snapshot-steps.ts';
import { upkeepSteps } from './upkeep-steps.ts';
import { volumeSteps } from './volume-steps.ts';
import { wasteSteps } from './waste-steps.ts';

/** One order of a heal starts the self-heal daemons of at most this many volumes. */
export const mostDaemonsToStart = 100;

/** A change to a whole volume runs on one server of its pool. The volume is identified by its ID. */
const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** A rebalance task of a volume: for its layout, for its data, or to empty bricks that will be removed. */
const task = {
  ...onVolume,
  /**
   * The rebalance task on `server` right before the first order of the step, to distinguish it from the new one. Null if there was none,
   * and in a plan, because later tasks are not known yet.
   */
  taskIdBefore: Nullable(Type.String({ maxLength: 64 })),
};

/** The bricks to remove from a volume, and the number of its bricks before. */
const removal = {
  brickCountBefore: Type.Integer({ minimum: 2 }),
  bricks: Type.Array(BrickName, { minItems: 1, maxItems: 1000 }),
};

/** Set if a new brick is in a root slot. */
const isForced = Type.Optional(Type.Literal(true));

/** The storage.reserve that a volume without one gets first, for a new brick in a root slot. */
const reservePercent = Type.Optional(KeepFreePercent);

export const AddBrick = Type.Object({
  kind: Type.Literal('add-brick'),
  ...onVolume,
  /** The number of bricks of the volume before the step. It prevents a second add-brick. */
  brickCountBefore: Type.Integer({ minimum: 1 }),
  /** In Gluster's order: each consecutive set is a subvolume, with an arbiter last. */
  bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
  /** Set when the step is ordered. No bricks are added while the volume has deleted files that are still open. */
  sparesOpenFiles: Type.Optional(Type.Boolean()),
  /** Set when the step is ordered. It then also turns cluster.lookup-optimize off and fixes the layout, for the steps that follow it. */
  fixesLayout: Type.Optional(Type.Literal(true)),
  isForced,
  reservePercent,
});

export const FixLayout = Type.Object({ kind: Type.Literal('fix-layout'), ...task });

/** A full rebalance: fixes the layout as fix-layout does, and then moves files to their new subvolume. */
export const Rebalance = Type.Object({ kind: Type.Literal('rebalance'), ...task });

export const growableTypes = ['xfs', 'ext4', 'ext3'] as const;

/** Grows a mounted filesystem to the size of its enlarged device. */
export const GrowFilesystem = Type.Object({
  kind: Type.Literal('grow-filesystem'),
  ...onVolume,
  mountPoint: AbsolutePath,
  /** The device as shown in the mount table. */
  device: AbsolutePath,
  type: OneOf(growableTypes),
  /** The old size of the filesystem and the new size of the device. They prevent the same growth from being planned twice. */
  sizeBytesBefore: Type.Integer({ minimum: 1 }),
  deviceBytes: Type.Integer({ minimum: 1 }),
  /** Set if the device is a volume of this pool, and is first enlarged to `deviceBytes`. */
  thinPool: Type.Optional(ThinPoolName),
});

/**
 * Replaces an old brick with a new, empty one. Gluster supports only `commit force`, which skips the checks of the new directory. The step
 * runs on the server of the new brick, because only that server can make these checks.
 */
export const ReplaceBrick = Type.Object({
  kind: Type.Literal('replace-brick'),
  ...onVolume,
  brickCount: Type.Integer({ minimum: 2 }),
  old: BrickName,
  /** The peer of the old brick. If it is offline, only the other servers show the change. */
  oldPeer: PeerUuid,
  new: NewBrick,
  /** The mount point above the new brick. */
  mountPoint: AbsolutePath,
  /** The amount of data that the heal will copy to the new brick, which other placements must leave free. */
  expectedBytes: Type.Integer({ minimum: 0 }),
  reservePercent,
});

/** Heals a brick from the others of its set. Done when there are no pending heals and it holds as much as the others. */
export const Heal = Type.Object({
  kind: Type.Literal('heal'),
  ...onVolume,
  brick: BrickName,
  /**
   * Set when the step is ordered. First marks the whole brick as outdated on the others, which takes the brick offline for some seconds.
   */
  beginsAnew: Type.Optional(Type.Boolean()),
  /** Set when the step is ordered. The volumes whose self-heal or quota daemons are started first. */
  daemonsToStart: Type.Optional(
    Type.Array(Type.Object({ volume: VolumeName, volumeId: VolumeId }), { maxItems: mostDaemonsToStart }),
  ),
  /** Set when the step is ordered. The brick is healed, so the order only starts daemons. */
  isHealed: Type.Optional(Type.Boolean()),
});

/** Starts to move the files of whole subvolumes to the others. The subvolumes receive no new files any more. */
export const RemoveBrickStart = Type.Object({
  kind: Type.Literal('remove-brick-start'),
  ...task,
  ...removal,
});

/** Searches a leaving brick for remaining files, which its removal takes out of the volume. */
export const CheckEmptied = Type.Object({
  kind: Type.Literal('check-emptied'),
  ...onVolume,
  path: AbsolutePath,
  /** Set for the search after the commit, when no client can write to the brick any more. */
  isRemoved: Type.Optional(Type.Literal(true)),
});

/** Removes the bricks from the volume after their files have moved. */
export const RemoveBrickCommit = Type.Object({
  kind: Type.Literal('remove-brick-commit'),
  ...onVolume,
  ...removal,
});

/** Cancels a started removal. The bricks stay in the volume and receive files again. */
export const RemoveBrickStop = Type.Object({
  kind: Type.Literal('remove-brick-stop'),
  ...onVolume,
  ...removal,
});

/** Sets how many files each server moves at the same time in later rebalances of the volume. */
export const SetThrottle = Type.Object({
  kind: Type.Literal('set-throttle'),
  ...onVolume,
  throttle: OneOf(throttles),
});

/** Stops a rebalance or fix-layout. Files that were already moved stay at their new location. */
export const RebalanceStop = Type.Object({
  kind: Type.Literal('rebalance-stop'),
  ...onVolume,
  /** The task before the one to stop, which must not be stopped itself. */
  sparedTaskId: Type.Optional(Nullable(Type.String({ maxLength: 64 }))),
});

/** Returns the name of the probed server in Mortar. */
export function probedServer({ name, member }: Static<typeof ProbePeer>): ServerName {
  return member ?? (name as ServerName);
}

/** Creates a volume without starting it. */
export const CreateVolume = Type.Object({
  kind: Type.Literal('create-volume'),
  server: ServerName,
  volume: NewVolumeName,
  ...volumeCounts,
  /** In Gluster's order: each consecutive set is a subvolume, with an arbiter last. */
  bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
  /** The future amount of data on each data brick, which other placements must leave free. */
  expectedBytes: Type.Integer({ minimum: 0 }),
  isForced,
});

/** The ID is null in a plan that also creates the volume. The order then contains the new ID. */
const onNewVolume = { server: ServerName, volume: VolumeName, volumeId: Nullable(VolumeId) };

export const StartVolume = Type.Object({ kind: Type.Literal('start-volume'), ...onNewVolume });

export const SetOption = Type.Object({
  kind: Type.Literal('set-option'),
  ...onNewVolume,
  option: Type.String({ maxLength: 128, pattern: '^[a-z][A-Za-z0-9_-]*(\\.[A-Za-z0-9_-]+)+$' }),
  value: Type.String({ minLength: 1, maxLength: 65_536, pattern: optionValue }),
});

export const Step = Type.Union([
  MakeBrickDirectory,
  AddBrick,
  AddCopies,
  FixLayout,
  Rebalance,
  GrowFilesystem,
  ReplaceBrick,
  Heal,
  RepairFiles,
  LevelCopies,
  RemoveBrickStart,
  CheckEmptied,
  RecordFiles,
  VerifyFiles,
  TakeCensus,
  ScrubBrick,
  RemoveBrickCommit,
  RemoveBrickStop,
  RebalanceStop,
  SetThrottle,
  FormatDisk,
  ReleaseDisk,
  MountDisk,
  ProvideDisk,
  DetachPeer,
  StartGlusterd,
  RestorePeers,
  RestartGlusterd,
  ProbePeer,
  CreateVolume,
  StartVolume,
  SetOption,
  SetShare,
  CreateSession,
  StartSession,
  CreateSnapshot,
  DeleteSnapshot,
  SaveCopies,
  DiscardCopies,
  HealEntries,
  ReclaimSpace,
  TrimThinPool,
  ExtendThinPool,
  MarkDirectories,
  ResumeHeals,
  ...upkeepSteps,
  ProveExpansion,
  ...savedSteps,
  ...volumeSteps,
  ...crashSteps,
  ...wasteSteps,
]);
export type Step = Static<typeof Step>;
export type StepKind = Step['kind'];
export type StepOf<K extends StepKind> = Extract<Step, { kind: K }>;
