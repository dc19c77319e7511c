// The goals that create, configure, repair and end a volume, and those for its snapshots and saved copies.

import { Type } from 'typebox';
import { DeclaredVolume } from '../declared/declared-volumes.ts';
import { EntryPath } from '../entry-names.ts';
import type { FindingCode } from '../findings/finding.ts';
import { NewVolumeName, ServerName, VolumeId } from '../names.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';
import { Nullable, OneOf } from '../schema.ts';
import { SnapshotName } from '../volume/volume-snapshot.ts';
import { describeVolumeType, volumeCounts } from '../volume/volume-type.ts';
import { byName, defineGoal, ofVolume, placing, replicating } from './define-goal.ts';
import { RepairChoices } from './repair.ts';
import { mostCopiesToDelete } from './saved-names.ts';
import { SavedCopyId } from './saved-steps.ts';
import { FormerBrick } from './volume-steps.ts';

const Options = Type.Record(Type.String(), Type.String());
const Texts = Type.Array(Type.String());

/** `only` replaces the clients. */
const ofAccess = { change: OneOf(['add', 'remove', 'only'] as const), clients: Texts };

const ofRepair = {
  // Not the list of codes, so that plans can be read without the catalogue.
  code: Type.Unsafe<FindingCode>(Type.String({ maxLength: 64 })),
  subject: Type.String(),
  choices: RepairChoices,
};

/** Creates a volume with this size or number of subvolumes. `requested` is the declaration of one that is not declared yet. */
export const creationGoal = defineGoal('create-volume', {
  request: { ...byName, requested: Type.Optional(DeclaredVolume) },
  fields: {
    volume: NewVolumeName,
    ...volumeCounts,
    sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
    subvolumes: Nullable(Type.Integer({ minimum: 1 })),
    requested: Type.Optional(
      Type.Object({ type: Type.String(), tags: Texts, options: Options, allow: Type.Optional(Texts) }),
    ),
  },
  describe: (goal) => `create ${goal.volume} (${describeVolumeType(goal)})`,
  prefix: 'create',
  steps: [...placing, 'create-volume', 'set-option', 'start-volume'],
});

/** The changes of a volume itself that an operator requests. */
export const changeGoals = [
  /** Sets options at an operator's request. `cutOff` is the consent for the clients that lose their access. */
  defineGoal('change-options', {
    request: { ...byName, options: Options },
    fields: { ...ofVolume, options: Options, cutOff: Texts },
    describe: ({ volume }) => `set options of ${volume}`,
    prefix: 'options',
    steps: ['set-option'],
    traits: ['cutsOffClients'],
  }),
  defineGoal('reset-options', {
    request: { ...byName, options: Texts },
    fields: { ...ofVolume, options: Texts },
    describe: ({ volume }) => `reset options of ${volume}`,
    prefix: 'options',
    steps: ['reset-option'],
  }),
  /** Changes who may mount the whole volume. */
  defineGoal('change-access', {
    request: { ...byName, ...ofAccess },
    fields: { ...ofVolume, ...ofAccess, cutOff: Texts },
    describe: ({ volume }) => `change the clients of ${volume}`,
    prefix: 'access',
    steps: ['set-option'],
    traits: ['cutsOffClients'],
  }),
  defineGoal('start-volume', {
    request: byName,
    fields: ofVolume,
    describe: ({ volume }) => `start ${volume}`,
    prefix: 'start',
    steps: ['start-volume'],
  }),
  defineGoal('stop-volume', {
    request: byName,
    fields: ofVolume,
    describe: ({ volume }) => `stop ${volume}`,
    prefix: 'stop',
    steps: ['stop-volume'],
  }),
  /** The bricks keep their files, and only this goal remembers them. */
  defineGoal('delete-volume', {
    request: byName,
    fields: { ...ofVolume, bricks: Type.Array(FormerBrick) },
    describe: ({ volume }) => `delete the volume ${volume}`,
    prefix: 'delete',
    steps: ['stop-volume', 'delete-volume'],
  }),
  /** Destroys the bricks of a deleted volume. A request needs the ID if several deleted volumes had the name. */
  defineGoal('purge-volume', {
    request: { ...byName, formerId: Nullable(VolumeId) },
    fields: { ...byName, formerId: VolumeId },
    describe: ({ volume }) => `purge the bricks of the deleted volume ${volume}`,
    prefix: 'purge',
    steps: ['purge-brick'],
  }),
];

/** The declared options of a volume, its shares, its geo-replication and its snapshots. */
export const serviceGoals = [
  /** Applies the declared options of a volume, and starts it for the first time. */
  defineGoal('set-options', {
    request: byName,
    fields: ofVolume,
    describe: ({ volume }) => `set options of ${volume}`,
    prefix: 'options',
    steps: ['set-option', 'start-volume'],
  }),
  /** Gives the shares of a volume their sizes and clients. */
  defineGoal('set-shares', {
    request: byName,
    fields: ofVolume,
    describe: ({ volume }) => `update the shares of ${volume}`,
    prefix: 'shares',
    steps: ['set-share', 'set-option'],
  }),
  /** Copies all changes of a volume to another cluster. `from` logs in there: if null, the creator of the session or the first online server. */
  defineGoal('geo-replicate', {
    request: { ...byName, target: ReplicaTarget, from: Nullable(ServerName) },
    fields: { ...ofVolume, target: ReplicaTarget },
    describe: ({ volume, target }) => `geo-replicate ${volume} to ${targetSpec(target)}`,
    prefix: 'replicate',
    steps: replicating,
  }),
  /** A snapshot without a requested name is named after the volume and the time. */
  defineGoal('create-snapshot', {
    request: { ...byName, snapshot: Nullable(Type.String()) },
    fields: { ...ofVolume, snapshot: SnapshotName },
    describe: ({ volume, snapshot }) => `create the snapshot ${snapshot} of ${volume}`,
    prefix: 'snapshot',
    steps: ['create-snapshot'],
  }),
  defineGoal('delete-snapshot', {
    request: { ...byName, snapshot: Type.String() },
    fields: { ...ofVolume, snapshot: SnapshotName },
    describe: ({ volume, snapshot }) => `delete the snapshot ${snapshot} of ${volume}`,
    prefix: 'snapshot',
    steps: ['delete-snapshot'],
  }),
];

export const savedGoals = [
  defineGoal('restore-saved', {
    request: {
      copy: Type.String(),
      /** Null: at its former path, or beside that. */
      to: Nullable(Type.String()),
      isBeside: Type.Boolean(),
      isReplacing: Type.Boolean(),
      isPartial: Type.Boolean(),
    },
    fields: { ...ofVolume, copy: SavedCopyId, destination: EntryPath },
    describe: ({ volume, destination }) => `restore a saved copy as /${destination} in ${volume}`,
    prefix: 'restore',
    steps: ['stage-saved', 'restore-saved', 'clear-restore'],
  }),
  defineGoal('delete-saved', {
    request: { copies: Texts },
    fields: { copies: Type.Array(SavedCopyId, { maxItems: mostCopiesToDelete }) },
    describe: ({ copies }) =>
      `delete ${copies.length === 1 ? 'a saved copy' : `${copies.length} saved copies`}`,
    prefix: 'delete-saved',
    steps: ['delete-saved'],
  }),
];

/** Ends a finding. Each repair names its own steps. */
export const repairGoal = defineGoal('repair', {
  request: ofRepair,
  fields: {
    ...ofRepair,
    volumes: Type.Array(Type.Object(ofVolume), { maxItems: 1000 }),
    /** Whether it goes before other plans, which may be waiting for it. */
    passesPlans: Type.Boolean(),
  },
  describe: ({ code, subject }) => `repair ${code} of ${subject}`,
  prefix: 'repair',
  steps: [],
});
