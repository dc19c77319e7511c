// The finding about copies that a scrub has found different. It follows from the stored result, so it outlasts the lists on the bricks.
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { type Cluster, volumeById } from '../cluster/cluster.ts';
import { differencesOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { describeDifferences } from '../scrubs/describe-scrub.ts';
import { makeFinding } from './make-finding.ts';

export function scrubFindings(state: State, cluster: Cluster): Finding[] {
  return [...(state.scrubs?.keys() ?? [])].flatMap((id) => {
    const volume = volumeById(cluster, id);
    if (volume === undefined || differencesOf(state, volume).length === 0) return [];
    const { name, kind } = volume.volume;
    const as = kind === 'disperse' ? 'fragments' : undefined;
    return makeFinding('copies-differ', name, describeDifferences(state, volume), { as });
  });
}
