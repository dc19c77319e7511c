// The steps that set up a geo-replication session: GlusterFS logs in to the other cluster, exchanges keys, and then copies all changes there.
import { type Static, Type } from 'typebox';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';

const ofSession = {
  /** A server whose root can log in to the other cluster without a password. */
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  target: ReplicaTarget,
};

/** Creates keys on all servers of the pool, and the session. Adds new servers to an existing session. */
export const CreateSession = Type.Object({ kind: Type.Literal('create-session'), ...ofSession });
export type CreateSession = Static<typeof CreateSession>;

/** Starts the workers that do not run yet. */
export const StartSession = Type.Object({ kind: Type.Literal('start-session'), ...ofSession });
export type StartSession = Static<typeof StartSession>;

export function describeSession({ kind, server, volume, target }: CreateSession | StartSession): string {
  const spec = targetSpec(target);
  return kind === 'start-session'
    ? `start the geo-replication of ${volume} to ${spec}`
    : `let ${server} log in to ${target.user}@${target.host}, and create the geo-replication session of ${volume} with ${spec}`;
}
