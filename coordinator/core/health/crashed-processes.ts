// What the finding of a brick or self-heal daemon that is down says about its crash, and about its restart.
import type { Cluster, ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { fatalSignalOf, judgeRestart } from '../gates/crash-restarts.ts';

export interface CrashWords {
  /** The end of the sentence; empty without a crash. */
  readonly ending: string;
  /** The case in the catalogue. */
  readonly as: 'restarting' | undefined;
}

export function describeCrash(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  members: readonly ClusterBrick[],
): CrashWords {
  const [signal, ...others] = members.map(fatalSignalOf);
  if (signal === undefined || others.includes(undefined)) return { ending: '', as: undefined };
  const crash = `: it has crashed with signal ${signal}`;
  const restart = judgeRestart(state, cluster, volume, members);
  if (restart.kind === 'held')
    return { ending: `${crash}, and is not restarted because ${restart.why}`, as: undefined };
  return { ending: crash, as: restart.kind === 'manual' ? undefined : 'restarting' };
}
