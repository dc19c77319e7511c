// Maintains the histories: one sample of each subvolume and each share per minute, combined into hours in memory and written to the cache in one
// transaction. After a restart they are loaded, and samples that were not combined yet are combined with the next one.
import type { Clock } from '../../shared/runtime/clock.ts';
import type { DroppedMessages } from '../../shared/runtime/dropped-messages.ts';
import type { State } from '../core/cluster/state.ts';
import { isShareKey, type SubvolumeKey } from '../core/cluster/subvolume-key.ts';
import { addSample, type History, historyFrom, mostHours, noHistory } from '../core/forecast/fold-history.ts';
import { usefulHistoryMs } from '../core/forecast/trend.ts';
import { goneSubvolumes, takeSamples } from '../core/growth/take-samples.ts';
import { viewCluster } from '../core/view/view-cluster.ts';
import type { Store } from '../store/open-store.ts';

/** The limit for each sample, because deleting a year of one subvolume takes the store some ms. */
const mostForgotten = 200;

export function createSampleHistory({
  store,
  clock,
  drop,
}: {
  store: Store;
  clock: Clock;
  drop: DroppedMessages['drop'];
}) {
  const now = clock.now();
  let histories: State['histories'] = new Map(
    store
      .loadHistory(now - usefulHistoryMs, now)
      .map(({ key, hours, samples }) => [key, historyFrom(hours, samples)]),
  );

  return {
    /** The input of the core: replaced at each sample, never modified. */
    histories: (): State['histories'] => histories,
    sample(state: State): void {
      const at = clock.now();
      const cluster = viewCluster(state, at);
      const { samples, left } = takeSamples(cluster, state.shares);
      if (left > 0) drop('subvolumes', `${left} more than get a history, so they have no forecast`, 'limit');
      const next = new Map<SubvolumeKey, History>(histories);
      const hours = samples.flatMap(({ key, sample }) => {
        const { history, folded } = addSample(histories.get(key) ?? noHistory, sample);
        next.set(key, history);
        // Nothing shows older hours of shares.
        const kept = isShareKey(key) ? { keptMs: usefulHistoryMs } : {};
        return folded.map((hour) => ({ key, hour, ...kept }));
      });
      forgetGone(next);
      const gone = goneSubvolumes(cluster, next.keys(), state.shares).slice(0, mostForgotten);
      histories = next;
      if (samples.length + gone.length > 0) store.saveHistory({ at, samples, hours, gone });
      // Only now, so that those that could not be deleted are found again.
      for (const key of gone) next.delete(key);
    },
  };
}

/**
 * Removes subvolumes that may no longer exist: another subvolume has collected a full history since their newest sample. This does not use
 * the current time, because a wrong clock would remove every subvolume that is only temporarily unknown.
 */
function forgetGone(histories: Map<SubvolumeKey, History>): void {
  const whole = [...histories.values()].filter(({ hours }) => hours.length === mostHours);
  const since = Math.max(...whole.map(({ hours }) => hours[0]?.at ?? Number.NEGATIVE_INFINITY));
  for (const [key, { hours, recent }] of histories) {
    const newest = recent.at(-1) ?? hours.at(-1);
    if ((newest?.at ?? 0) < since) histories.delete(key);
  }
}
