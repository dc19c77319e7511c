// The entries of the journal for the scrubs that an activation has begun or ended, and for crashes whose losses cannot be known.
import type { VolumeScrubs } from '../../shared/model/volume/scrub-record.ts';
import { volumeById } from '../core/cluster/cluster.ts';
import { scrubsOf, withScrubs } from '../core/cluster/scrubs.ts';
import type { State } from '../core/cluster/state.ts';
import { describeBlindSpots, describeExtent, judgeScrubs } from '../core/scrubs/describe-scrub.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { JournalEntry } from '../store/store.ts';

const occasions = {
  crash: 'after a crash',
  heal: 'after a heal',
  recheck: 'to check its differences',
  request: 'on request',
  schedule: 'on schedule',
};

export function entriesOfScrubs(state: State, records: readonly VolumeScrubs[], now: number): JournalEntry[] {
  if (records.length === 0) return [];
  const cluster = viewCluster(state, now);
  const after = { scrubs: withScrubs(state.scrubs, records) };
  return records.flatMap(({ volumeId, sets }) => {
    const volume = volumeById(cluster, volumeId);
    if (volume === undefined) return [];
    const { name } = volume.volume;
    const before = scrubsOf(state, volume.volume).sets;
    const entries: JournalEntry[] = [];
    const add = (event: JournalEntry['event'], message: string | null): void => {
      if (message !== null) entries.push({ at: now, plan: null, volume: name, event, message });
    };
    const blind = sets.filter(({ blindSpot }, at) => blindSpot !== before[at]?.blindSpot);
    add('decided', describeBlindSpots(volume.volume, blind));
    const hasEnded = sets.some(({ last }, at) => last !== before[at]?.last) && !sets.some(({ job }) => job);
    if (hasEnded) add('scrub-ended', judgeScrubs(after, volume).sentence);
    const begun = sets.flatMap(({ job }, at) =>
      job?.leastRound === 1 && job.id !== before[at]?.job?.id ? job : [],
    );
    if (begun[0] !== undefined)
      add('scrub-began', `scrub of ${name} ${occasions[begun[0].reason]}: ${describeExtent(begun)}`);
    return entries;
  });
}
