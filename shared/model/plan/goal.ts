// The goal of a plan. The compiler ensures that the coordinator handles every kind. The goal is part of the plan's hash, so it contains
// only the request, and no values that change over time.

import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { Compile } from '../compile.ts';
import type { FindingCode, FindingName } from '../findings/finding.ts';
import {
  AbsolutePath,
  HostName,
  NewVolumeName,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
} from '../names.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';
import { Nullable, OneOf } from '../schema.ts';
import { throttles } from '../volume/throttles.ts';
import { SnapshotName } from '../volume/volume-snapshot.ts';
import { describeVolumeType, volumeCounts } from '../volume/volume-type.ts';
import { RepairChoices } from './repair.ts';
import { savedGoals } from './saved-steps.ts';
import { FormerBrick } from './volume-steps.ts';

/** The name of a brick in Gluster. */
export const BrickName = Type.Object({ host: HostName, path: AbsolutePath });
export type BrickName = Static<typeof BrickName>;

/** A new brick with its name in Gluster. `server` is the name of its server in Mortar if that differs from `host`. */
export const NewBrick = Type.Object({ ...BrickName.properties, server: Type.Optional(ServerName) });
export type NewBrick = Static<typeof NewBrick>;

/** Returns the brick with the name of its server in Mortar. */
export function placeOf({ host, path, server }: NewBrick): { host: ServerName; path: AbsolutePath } {
  // Without `server`, both names are the same.
  return { host: server ?? (host as ServerName), path };
}

const validHost = Compile(BrickName.properties.host);

/** Whether `name` is valid as the host of a brick. */
export function isHost(name: string): name is HostName {
  return validHost.Check(name);
}

type HostAndPath = { readonly host: string; readonly path: string };

export function isSameBrick(a: HostAndPath, b: HostAndPath): boolean {
  return a.host === b.host && a.path === b.path;
}

export function includesBrick(bricks: readonly HostAndPath[], wanted: HostAndPath): boolean {
  return bricks.some((brick) => isSameBrick(brick, wanted));
}

/** Returns the path of the slot of the brick at `path`. Bricks are directly in their slot. */
export function slotPathOf(path: string): AbsolutePath {
  return path.slice(0, path.lastIndexOf('/')) as AbsolutePath;
}

const OfVolume = { volume: VolumeName, volumeId: VolumeId };
const Options = Type.Record(Type.String(), Type.String());
const Texts = Type.Array(Type.String());

export const Goal = Type.Union([
  Type.Object({ kind: Type.Literal('grow'), ...OfVolume }),
  /** Moves a brick to another slot, for example because its disk or server has failed. */
  Type.Object({ kind: Type.Literal('replace-brick'), ...OfVolume, brick: BrickName }),
  /** Removes whole subvolumes after their files have moved to the others. */
  Type.Object({
    kind: Type.Literal('shrink'),
    ...OfVolume,
    bricks: Type.Array(BrickName, { minItems: 1, maxItems: 1000 }),
  }),
  /**
   * Makes all subvolumes equally full. With `isLayoutOnly`, existing files stay where they are, and only new ones go to emptier subvolumes.
   */
  Type.Object({
    kind: Type.Literal('rebalance'),
    ...OfVolume,
    isLayoutOnly: Type.Boolean(),
    /** The speed of moving files. Null for the one in the policy of the volume. */
    throttle: Nullable(OneOf(throttles)),
  }),
  /** Moves all bricks off a server and detaches it from the pool. */
  Type.Object({
    kind: Type.Literal('retire'),
    server: ServerName,
    peer: PeerUuid,
    volumes: Type.Array(Type.Object(OfVolume), { maxItems: 1000 }),
  }),
  /** Joins these servers into one pool, by their canonical names. */
  Type.Object({
    kind: Type.Literal('form-pool'),
    servers: Type.Array(ServerName, { minItems: 2, maxItems: 1000 }),
  }),
  /** Formats and mounts a declared disk before it is needed. */
  Type.Object({ kind: Type.Literal('prepare-disk'), server: ServerName, mountPoint: AbsolutePath }),
  /** Creates disks for a volume without free slots, or enlarges those under its bricks. */
  Type.Object({
    kind: Type.Literal('add-disks'),
    volume: VolumeName,
    /** Null for a declared volume that does not exist yet. */
    volumeId: Nullable(VolumeId),
    isEnlarging: Type.Optional(Type.Boolean()),
  }),
  /** Enlarges a disk that Mortar has created. Removes it if the size is null. */
  Type.Object({
    kind: Type.Literal('change-disk'),
    server: ServerName,
    mountPoint: AbsolutePath,
    sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
  }),
  /** Creates a volume with this size or number of subvolumes. */
  Type.Object({
    kind: Type.Literal('create-volume'),
    volume: NewVolumeName,
    ...volumeCounts,
    sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
    subvolumes: Nullable(Type.Integer({ minimum: 1 })),
    /** The rest of the declaration of a volume that is not declared yet. */
    requested: Type.Optional(
      Type.Object({ type: Type.String(), tags: Texts, options: Options, allow: Type.Optional(Texts) }),
    ),
  }),
  /** Sets options at an operator's request. `cutOff` is the consent for the clients that lose their access. */
  Type.Object({ kind: Type.Literal('change-options'), ...OfVolume, options: Options, cutOff: Texts }),
  /** Changes who may mount the whole volume. `only` replaces its clients. */
  Type.Object({
    kind: Type.Literal('change-access'),
    ...OfVolume,
    change: OneOf(['add', 'remove', 'only'] as const),
    clients: Texts,
    cutOff: Texts,
  }),
  Type.Object({ kind: Type.Literal('start-volume'), ...OfVolume }),
  Type.Object({ kind: Type.Literal('stop-volume'), ...OfVolume }),
  /** The bricks keep their files, and only this goal remembers them. */
  Type.Object({ kind: Type.Literal('delete-volume'), ...OfVolume, bricks: Type.Array(FormerBrick) }),
  /** Destroys the bricks of a deleted volume. */
  Type.Object({ kind: Type.Literal('purge-volume'), volume: VolumeName, formerId: VolumeId }),
  /** Applies the declared options of a volume, and starts it for the first time. */
  Type.Object({ kind: Type.Literal('set-options'), ...OfVolume }),
  /** Gives the shares of a volume their sizes and clients. */
  Type.Object({ kind: Type.Literal('set-shares'), ...OfVolume }),
  /** Copies all changes of a volume to a volume of another cluster. */
  Type.Object({ kind: Type.Literal('geo-replicate'), ...OfVolume, target: ReplicaTarget }),
  Type.Object({ kind: Type.Literal('create-snapshot'), ...OfVolume, snapshot: SnapshotName }),
  Type.Object({ kind: Type.Literal('delete-snapshot'), ...OfVolume, snapshot: SnapshotName }),
  ...savedGoals,
  /** Ends a finding. */
  Type.Object({
    kind: Type.Literal('repair'),
    // Not the list of codes: agents load this file, and do not need the catalogue.
    code: Type.Unsafe<FindingCode>(Type.String({ maxLength: 64 })),
    subject: Type.String(),
    choices: RepairChoices,
    volumes: Type.Array(Type.Object(OfVolume), { maxItems: 1000 }),
    /** Whether it goes before other plans, which may be waiting for it. */
    passesPlans: Type.Boolean(),
  }),
]);
export type Goal = Static<typeof Goal>;
export type GoalKind = Goal['kind'];
export type GoalOf<K extends GoalKind> = Extract<Goal, { kind: K }>;

export const goalKinds = [
  'grow',
  'replace-brick',
  'shrink',
  'rebalance',
  'retire',
  'form-pool',
  'prepare-disk',
  'add-disks',
  'change-disk',
  'create-volume',
  'set-options',
  'set-shares',
  'geo-replicate',
  'create-snapshot',
  'delete-snapshot',
  'repair',
  'change-options',
  'change-access',
  'start-volume',
  'stop-volume',
  'delete-volume',
  'purge-volume',
  'restore-saved',
  'delete-saved',
] as const satisfies readonly GoalKind[];

/** Returns the existing volumes that a plan for `goal` changes. */
export function volumesOf(goal: Goal): { readonly volume: VolumeName; readonly volumeId: VolumeId }[] {
  switch (goal.kind) {
    case 'grow':
    case 'replace-brick':
    case 'shrink':
    case 'rebalance':
    case 'change-options':
    case 'change-access':
    case 'start-volume':
    case 'stop-volume':
    case 'delete-volume':
    case 'set-options':
    case 'set-shares':
    case 'create-snapshot':
    case 'delete-snapshot':
    case 'restore-saved':
    case 'geo-replicate':
      return [{ volume: goal.volume, volumeId: goal.volumeId }];
    case 'add-disks':
      return goal.volumeId === null ? [] : [{ volume: goal.volume, volumeId: goal.volumeId }];
    case 'retire':
    case 'repair':
      return goal.volumes;
    case 'form-pool':
    case 'prepare-disk':
    case 'change-disk':
    case 'create-volume':
    case 'purge-volume':
    case 'delete-saved':
      return [];
  }
}

/** Whether a plan for `goal` changes the volume with this ID. */
export function concerns(goal: Goal, volumeId: string): boolean {
  return volumesOf(goal).some((subject) => subject.volumeId === volumeId);
}

/** Returns a short description: `grow vol1`. */
export function describeGoal(goal: Goal): string {
  switch (goal.kind) {
    case 'grow':
      return `expand ${goal.volume}`;
    case 'replace-brick':
      return `replace ${goal.brick.host}:${goal.brick.path} of ${goal.volume}`;
    case 'shrink':
      return `remove ${goal.bricks.length === 1 ? 'a brick' : `${goal.bricks.length} bricks`} from ${goal.volume}`;
    case 'rebalance':
      return goal.isLayoutOnly ? `fix the layout of ${goal.volume}` : `rebalance ${goal.volume}`;
    case 'retire':
      return `retire ${goal.server}`;
    case 'form-pool':
      return `form a pool of ${goal.servers.length} servers`;
    case 'prepare-disk':
      return `prepare the disk of ${goal.server} for ${goal.mountPoint}`;
    case 'add-disks':
      return goal.isEnlarging ? `enlarge the disks of ${goal.volume}` : `create disks for ${goal.volume}`;
    case 'change-disk':
      return goal.sizeBytes === null
        ? `remove the disk of ${goal.server} for ${goal.mountPoint}`
        : `enlarge the disk of ${goal.server} for ${goal.mountPoint} to ${formatBytes(goal.sizeBytes)}`;
    case 'create-volume':
      return `create ${goal.volume} (${describeVolumeType(goal)})`;
    case 'start-volume':
      return `start ${goal.volume}`;
    case 'stop-volume':
      return `stop ${goal.volume}`;
    case 'delete-volume':
      return `delete the volume ${goal.volume}`;
    case 'purge-volume':
      return `purge the bricks of the deleted volume ${goal.volume}`;
    case 'change-options':
    case 'set-options':
      return `set options of ${goal.volume}`;
    case 'change-access':
      return `change the clients of ${goal.volume}`;
    case 'set-shares':
      return `update the shares of ${goal.volume}`;
    case 'create-snapshot':
      return `create the snapshot ${goal.snapshot} of ${goal.volume}`;
    case 'delete-snapshot':
      return `delete the snapshot ${goal.snapshot} of ${goal.volume}`;
    case 'geo-replicate':
      return `geo-replicate ${goal.volume} to ${targetSpec(goal.target)}`;
    case 'restore-saved':
      return `restore a saved copy as /${goal.destination} in ${goal.volume}`;
    case 'delete-saved':
      return `delete ${goal.copies.length === 1 ? 'a saved copy' : `${goal.copies.length} saved copies`}`;
    case 'repair':
      return `repair ${goal.code} of ${goal.subject}`;
  }
}

/** Returns the volume of `goal`. Null if the goal is about a server, or about several volumes. */
export function volumeOf(goal: Goal): VolumeName | null {
  if (goal.kind === 'repair' && goal.volumes.length === 1) return goal.volumes[0]?.volume ?? null;
  return 'volume' in goal ? goal.volume : null;
}

export function repairsFinding(goal: Goal, { code, subject }: FindingName): boolean {
  return goal.kind === 'repair' && goal.code === code && goal.subject === subject;
}
