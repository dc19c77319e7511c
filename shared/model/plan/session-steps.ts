// The steps that set up a geo-replication session: GlusterFS logs in to the other cluster, exchanges keys, and then copies all changes there.
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { ReplicaTarget, targetSpec } from '../report/replication.ts';
import { defineStep } from './define-step.ts';

const ofSession = {
  /** A server whose root can log in to the other cluster without a password. */
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  target: ReplicaTarget,
};

export const sessionSteps = [
  /** Creates keys on all servers of the pool, and the session. Adds new servers to an existing session. */
  defineStep('create-session', {
    fields: ofSession,
    describe: ({ server, volume, target }) =>
      `let ${server} log in to ${target.user}@${target.host}, and create the geo-replication session of ${volume} with ${targetSpec(target)}`,
    traits: ['isHarmless', 'isOfSession'],
  }),
  /** Starts the workers that do not run yet. */
  defineStep('start-session', {
    fields: ofSession,
    describe: ({ volume, target }) => `start the geo-replication of ${volume} to ${targetSpec(target)}`,
    traits: ['isHarmless', 'isOfSession'],
  }),
];
