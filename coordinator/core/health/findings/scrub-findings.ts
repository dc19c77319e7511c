// Findings about what scrubs have found. They follow from the stored results, so they outlast the lists on the bricks.
import { atTime, dayMs } from '../../../../shared/lib/time.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../../cluster/cluster.ts';
import { scrubsOf } from '../../cluster/scrubs.ts';
import type { State } from '../../cluster/state.ts';
import { subvolumeSubject } from '../../cluster/wording.ts';
import { awaitsHeal, crashedSetsOf } from '../../redundancy/crashed-bricks.ts';
import { judgeScrubs } from '../../scrubs/describe-scrub.ts';
import { scrubTurns, whyNoScrub } from '../../scrubs/scrub-turns.ts';
import { makeFinding } from '../make-finding.ts';

const longPauseMs = dayMs;

export function scrubFindings(state: State, cluster: Cluster): Finding[] {
  return [...(state.scrubs?.keys() ?? [])].flatMap((id) => {
    const volume = volumeById(cluster, id);
    if (volume === undefined) return [];
    const found = findingOf(state, volume);
    return found.length > 0 ? found : [...findUnchecked(state, volume), ...longPause(state, cluster, volume)];
  });
}

function findUnchecked(state: State, whole: ClusterVolume): Finding[] {
  const { volume } = whole;
  const owing = scrubsOf(state, volume).sets.flatMap(({ owed }, at) =>
    owed?.backAt === undefined ? [] : at,
  );
  return (whyNoScrub(whole) === null ? owing : []).map((at) => {
    const sentence = `the healed fragments in subvolume ${at + 1} of ${volume.name} are not checked yet`;
    return makeFinding('heal-unchecked', subvolumeSubject(volume, at), sentence, { VOLUME: volume.name });
  });
}

function longPause(state: State, cluster: Cluster, { volume }: ClusterVolume): Finding[] {
  for (const { job, whyWaits, volume: scrubbed } of scrubTurns(state, cluster)) {
    const { pausedAt = cluster.now } = job;
    if (scrubbed.volume.id !== volume.id || whyWaits === null || cluster.now - pausedAt < longPauseMs)
      continue;
    const sentence = `the scrub of ${volume.name} has been paused since ${atTime(pausedAt)}: ${whyWaits}`;
    return [makeFinding('scrub-incomplete', volume.name, sentence, { as: 'paused' })];
  }
  return [];
}

function findingOf(state: State, whole: ClusterVolume): Finding[] {
  const { name, kind } = whole.volume;
  const { sets } = scrubsOf(state, whole.volume);
  const differs = sets.some(({ found }) => found !== null);
  // Busy files and heals are everyday work.
  if (!differs && !sets.some(({ last }) => last?.problem || last?.result?.unreadable.count)) return [];
  const { sentence } = judgeScrubs(state, whole);
  if (!differs) return [makeFinding('scrub-incomplete', name, sentence)];
  const usual = kind === 'disperse' ? 'fragments' : undefined;
  const as = crashedSetsOf(whole).some(awaitsHeal) ? 'crashed' : usual;
  return [makeFinding('copies-differ', name, sentence, { as })];
}
