// What the finding of a brick or self-heal daemon that is down says about its end, and about its restart.
import type { Cluster, ClusterBrick, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { fatalSignalOf, hasEndedItself, judgeRestart } from '../gates/crash-restarts.ts';
import { isStoppedForSpace } from '../redundancy/health-check.ts';

export interface CrashWords {
  /** The end of the sentence; empty without a known cause. */
  readonly ending: string;
  /** The case in the catalogue. */
  readonly as: 'restarting' | 'disk-full' | 'disk-full-restarting' | undefined;
}

export function describeCrash(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  members: readonly ClusterBrick[],
): CrashWords {
  const [first] = members;
  if (first === undefined || !members.every(hasEndedItself))
    return {
      ending: first?.seen?.failedCheck ? ': its disk has failed the health check of GlusterFS' : '',
      as: undefined,
    };
  const [cause, manual, automatic] = isStoppedForSpace(first)
    ? ([': it has stopped because its disk was full', 'disk-full', 'disk-full-restarting'] as const)
    : ([`: it has crashed with signal ${fatalSignalOf(first)}`, undefined, 'restarting'] as const);
  const restart = judgeRestart(state, cluster, volume, members);
  if (restart.kind === 'held')
    return { ending: `${cause}, and is not restarted because ${restart.why}`, as: manual };
  return { ending: cause, as: restart.kind === 'manual' ? manual : automatic };
}
