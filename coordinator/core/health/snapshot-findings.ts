// Reports schedules of snapshots that are not kept.

import type { Finding } from '../../../shared/model/findings/finding.ts';
import { whyScheduleBehind } from '../chores/schedule-snapshots.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { declaredVolume } from '../goals/create-volume-goal.ts';
import { makeFinding } from './make-finding.ts';

export function snapshotFindings(state: State, cluster: Cluster): Finding[] {
  return cluster.volumes.flatMap((volume) => {
    const why = whyScheduleBehind(state, cluster, volume);
    const { name } = volume.volume;
    if (why === null) return [];
    if (volume.volume.status === 'stopped' && declaredVolume(state, name)?.stopped) return [];
    return makeFinding(
      'snapshots-overdue',
      name,
      `the snapshots of ${name} are behind their schedule: ${why}`,
    );
  });
}
