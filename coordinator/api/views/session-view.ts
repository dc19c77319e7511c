// A geo-replication session of a volume as the API returns it, PURE, with the findings about it.
import { type Static, Type } from 'typebox';
import { ListedFinding } from '../../../shared/model/findings/finding.ts';
import { ReplicaCheck } from '../../../shared/model/report/replication.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import { replicaStates, replicaSubject, sessionsOf } from '../../core/cluster/volume-sessions.ts';
import type { Current } from '../../loop/current.ts';
import { Standing, standing, withFindings } from './standing.ts';

export const ReplicaView = Type.Object({
  target: Type.String({ description: '`USER@HOST::VOLUME`' }),
  state: OneOf(replicaStates, {
    description:
      'The state of the worst subvolume. `missing`: a server does not take part in the session yet',
  }),
  standing: Standing,
  /** The servers in that state. */
  servers: Type.Array(Type.String()),
  isFirstCopy: Type.Boolean({
    description: 'Whether the existing files are still being copied; `behindSince` is unknown until then',
  }),
  /** The time of the first change that is not copied yet, in ms since 1970. Null if there is none. */
  behindSince: Nullable(Type.Integer()),
  /** The last comparison of some files with their copies. Null until all subvolumes were compared, unless one shows a problem. */
  check: Nullable(ReplicaCheck),
  findings: Type.Array(ListedFinding),
});
export type ReplicaView = Static<typeof ReplicaView>;

const standings = {
  active: standing('copying', 'good'),
  unknown: standing('unknown', 'quiet'),
  starting: standing('starting', 'busy'),
  paused: standing('paused', 'warning'),
  stopped: standing('stopped', 'warning'),
  faulty: standing('faulty', 'warning'),
  missing: standing('not set up on all servers', 'warning'),
};

export function viewReplicas({ findings }: Current, volume: ClusterVolume): ReplicaView[] {
  return sessionsOf(volume).map(({ target, state, servers, isFirstCopy, behindSince, check }) => {
    const subject = replicaSubject(volume.volume.name, target);
    const own = findings.filter((finding) => finding.subject === subject);
    return {
      target,
      state,
      standing: withFindings(standings[state], own),
      servers: [...servers],
      isFirstCopy,
      behindSince,
      check,
      findings: own,
    };
  });
}
