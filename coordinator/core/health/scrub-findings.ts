// Findings about what scrubs have found. They follow from the stored results, so they outlast the lists on the bricks.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { judgeScrubs } from '../scrubs/describe-scrub.ts';
import { makeFinding } from './make-finding.ts';

export function scrubFindings(state: State, cluster: Cluster): Finding[] {
  return [...(state.scrubs?.keys() ?? [])].flatMap((id) => {
    const volume = volumeById(cluster, id);
    return volume === undefined ? [] : findingOf(state, volume);
  });
}

function findingOf(state: State, whole: ClusterVolume): Finding[] {
  const { name, kind } = whole.volume;
  const { sets } = scrubsOf(state, whole.volume);
  const differs = sets.some(({ found }) => found !== null);
  // Busy files and heals are everyday work.
  if (!differs && !sets.some(({ last }) => last?.problem || last?.result?.unreadable.count)) return [];
  const { sentence } = judgeScrubs(state, whole);
  if (!differs) return [makeFinding('scrub-incomplete', name, sentence)];
  return [
    makeFinding('copies-differ', name, sentence, { as: kind === 'disperse' ? 'fragments' : undefined }),
  ];
}
