// Reports schedules of snapshots that are not kept.

import { counted } from '../../../../shared/lib/counted.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { keptActive, whyScheduleBehind } from '../../chores/schedule-snapshots.ts';
import type { Cluster, ClusterVolume } from '../../cluster/cluster.ts';
import { declaredVolume } from '../../cluster/declared-options.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function snapshotFindings(state: State, cluster: Cluster): Finding[] {
  return cluster.volumes.flatMap((volume) => [
    ...overdue(state, cluster, volume),
    ...stillActive(state, cluster, volume),
  ]);
}

function overdue(state: State, cluster: Cluster, volume: ClusterVolume): Finding[] {
  const why = whyScheduleBehind(state, cluster, volume);
  const { name } = volume.volume;
  if (why === null) return [];
  if (volume.volume.status === 'stopped' && declaredVolume(state, name)?.stopped) return [];
  return [
    makeFinding('snapshots-overdue', name, `the snapshots of ${name} are behind their schedule: ${why}`),
  ];
}

function stillActive(state: State, { now }: Cluster, volume: ClusterVolume): Finding[] {
  const names = keptActive(state, volume, now).map(({ name }) => name);
  if (names.length === 0) return [];
  const { name } = volume.volume;
  const sentence = `${counted(names.length, 'expired snapshot')} of ${name} ${names.length === 1 ? 'is' : 'are'} active, and therefore not deleted: ${listed(names, 3)}`;
  return [makeFinding('snapshot-still-active', name, sentence, { NAME: names[0] })];
}
