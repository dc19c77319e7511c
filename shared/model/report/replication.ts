// Geo-replication: GlusterFS copies the changes of a volume to a volume of another cluster. Each brick has a worker for each such session,
// and one worker of a replica set copies its files.
import { type Static, Type } from 'typebox';
import { Compile } from '../compile.ts';
import { HostName, PeerUuid, VolumeName } from '../names.ts';
import { Nullable, OneOf, otherwise } from '../schema.ts';

/** The other volume, with the user that GlusterFS logs in as. */
export const ReplicaTarget = Type.Object({
  user: Type.String({ pattern: '^[a-z_][a-z0-9_.-]{0,63}$' }),
  host: HostName,
  volume: VolumeName,
});
export type ReplicaTarget = Static<typeof ReplicaTarget>;

/** Returns the other volume as GlusterFS writes it: `root@backup1::films`. */
export function targetSpec({
  user,
  host,
  volume,
}: Readonly<Record<'user' | 'host' | 'volume', string>>): string {
  return `${user}@${host}::${volume}`;
}

const validTarget = Compile(ReplicaTarget);

/** Parses `USER@HOST::VOLUME`; null if it is invalid. */
export function parseTarget(text: string): ReplicaTarget | null {
  const [, user, host, volume] = /^([^@:]+)@(.+)::([^:]+)$/.exec(text) ?? [];
  const target = { user, host, volume };
  return validTarget.Check(target) ? target : null;
}

export const workerStates = [
  /** Copies the files of its replica set. */
  'active',
  /** Another brick of its set is active. */
  'passive',
  'starting',
  /** It ended with an error and is started again. */
  'faulty',
  'paused',
  /** The session was stopped, or never started. */
  'stopped',
  /** This server has no files of the session, as after bricks were added on a new server. */
  'missing',
] as const;
export type WorkerState = (typeof workerStates)[number];

/** The maximum number of sessions of a volume in a report. */
export const mostSessions = 16;
/** The number of differing files that are remembered, and compared again. */
export const mostDiffering = 8;

/** The comparison of some files of a brick with their copies. */
export const ReplicaCheck = Type.Object({
  /** ms since 1970. */
  at: Type.Integer({ minimum: 0 }),
  /** The number of compared files. */
  files: Type.Integer({ minimum: 0 }),
  /** The files whose copy is missing or has another content, by their path in the volume. */
  differing: Type.Array(Type.String({ maxLength: 1024 }), { maxItems: mostDiffering }),
  /** Why nothing could be compared. Null if it could. */
  problem: Nullable(Type.String({ maxLength: 512 })),
});
export type ReplicaCheck = Static<typeof ReplicaCheck>;

/** The worker of a brick. */
export const BrickReplica = Type.Object({
  /** `USER@HOST::VOLUME` */
  target: Type.String({ maxLength: 600 }),
  /** The peer on which the session was created, and which can log in to the other cluster. */
  creator: PeerUuid,
  state: OneOf(workerStates, otherwise('starting')),
  /** All changes until this time are copied, in ms since 1970. Null until the first copy of all files has ended. */
  syncedAt: Nullable(Type.Integer({ minimum: 0 })),
  /** The time of the first change that is not copied, in ms since 1970. Null if there is none, and during the first copy. */
  behindSince: Nullable(Type.Integer({ minimum: 0 })),
  /** Null before the first comparison, and for workers that copy nothing. */
  check: Nullable(ReplicaCheck),
});
export type BrickReplica = Static<typeof BrickReplica>;
