// The repair of a geo-replication session that does not copy. A worker that starts copies all earlier changes. It waits for other plans of
// the volume, because some of them need the session stopped.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { parseTarget } from '../../../../shared/model/report/replication.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import { replicaSubject, sessionsOf, type VolumeReplica } from '../../cluster/volume-sessions.ts';
import { creatorOf } from '../../plans/session-steps.ts';
import type { Repair } from './repair.ts';
import { draftForVolume, proofInVolume } from './volume-parts.ts';

export const restartSession: Repair = {
  summary: 'Start the session again',
  steps: ['change-session', 'start-session'],
  draft: draftForVolume(({ cluster, volume, finding, on }) => {
    const replica = sessionOf(volume, finding.subject);
    const target = replica && parseTarget(replica.target);
    if (!target) return { refusal: 'no server reports the session' };
    if (replica.state === 'missing')
      return {
        refusal: `the session lacks servers. To add them: mortar volume geo-replicate ${on.volume} ${replica.target}`,
      };
    const of = { ...on, server: creatorOf(cluster, replica) ?? on.server, target };
    if (replica.state === 'paused') return { steps: [{ kind: 'change-session', ...of, change: 'resume' }] };
    const start: Step = { kind: 'start-session', ...of };
    return {
      steps:
        replica.state === 'stopped' ? [start] : [{ kind: 'change-session', ...of, change: 'stop' }, start],
    };
  }),
  whyNotEnded: proofInVolume((volume, { goal }) =>
    sessionOf(volume, goal.subject)?.state === 'active' ? null : 'the session is not active',
  ),
  endsWithinMs: 30 * minuteMs,
};

function sessionOf(volume: ClusterVolume, subject: string): VolumeReplica | undefined {
  return sessionsOf(volume).find(({ target }) => replicaSubject(volume.volume.name, target) === subject);
}
