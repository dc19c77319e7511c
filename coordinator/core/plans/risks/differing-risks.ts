// What known differences between copies mean for plans that fill a brick or move files: GlusterFS takes any of the copies.
import type { Risk } from '../../../../shared/model/plan/risk.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  volumeById,
} from '../../cluster/cluster.ts';
import { differencesOf } from '../../cluster/scrubs.ts';
import type { State } from '../../cluster/state.ts';

export function differingRisks(
  own: readonly StepOf<'rebalance' | 'add-copies'>[],
  cluster: Cluster,
  state: State,
): Risk[] {
  return own.flatMap(({ volume: name, volumeId }) => {
    const volume = volumeById(cluster, volumeId);
    if (volume === undefined || differencesOf(state, volume).length === 0) return [];
    const sentence = `copies in ${name} differ, and the wrong ones can replace or outvote the right ones: first run mortar repair copies-differ ${name}`;
    return { code: 'outdated-copies', sentence } as const;
  });
}

/** Why `member` may have the right copy of a name; null if it is known to be the only wrong one wherever the copies differ. */
export function warnOfDifferences(state: State, volume: ClusterVolume, member: ClusterBrick): string | null {
  const open = differencesOf(state, volume).find(({ subvolume }) => subvolume.bricks.includes(member));
  if (open === undefined) return null;
  const position = String(open.subvolume.bricks.indexOf(member));
  const wrong = open.differences.filter(({ outliers }) => outliers.join() === position);
  if (wrong.length === open.found.count) return null;
  return `copies in ${volume.volume.name} differ, so the new brick can get the wrong ones: repair them first, or keep the disk of ${brickSpec(member.brick)}`;
}
