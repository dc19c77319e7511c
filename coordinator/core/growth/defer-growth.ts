// Whether the history shows that a growth can wait although the threshold is crossed. A threshold cannot distinguish a volume that fills up
// from one that is stable just below it, shrinks, or comes near it each night before a clean-up. Four weeks of use can.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { subvolumeKeyAt } from '../cluster/subvolume-key.ts';
import { inPercent } from '../cluster/wording.ts';
import { noHistory } from '../forecast/fold-history.ts';
import { highestUse, historyMsOf } from '../forecast/forecast-full.ts';
import { trendOf, usefulHistoryMs } from '../forecast/trend.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import type { Crossed } from './level.ts';

/** Below this, cluster.min-free-disk sends new files elsewhere, so a growth must come before. */
const leastFreePercent = 10;
/** A full week, because a weekly rise must have been seen. */
const leastHistoryMs = 7 * dayMs;

/**
 * Why a growth of `volume` would be too early although `level` is crossed, as a clause after "but"; null if it would not be, or if the
 * policy uses only the threshold.
 *
 * Method: everything that has happened in the history may happen again. The largest rise of each subvolume's daily peak (steps count in
 * full, daily ups and downs do not) is added to the highest use of the last day, and scaled up if the history is shorter than four weeks.
 * The growth waits if the volume would still stay below the fill at which Gluster places files elsewhere. Medians and fitted slopes are
 * unsuitable here, because they ignore steps on purpose. The backtest (`npm run bench -- forecast`) shows the avoided growths, and that no
 * disk fills up because of the wait.
 */
export function whyTooEarly({ state, volume, policy }: VolumeFacts, level: Crossed): string | null {
  // Thresholds in bytes and inodes are set by operators for their own reasons.
  if (policy.forecast === null || level.by !== 'percent') return null;
  let sizeBytes = 0;
  let highestBytes = 0;
  let riseBytes = 0;
  let historyMs = Number.POSITIVE_INFINITY;
  for (const subvolume of volume.subvolumes) {
    const history = state.histories.get(subvolumeKeyAt(volume.volume, subvolume.index)) ?? noHistory;
    const trend = trendOf(history.hours);
    const known = historyMsOf(history);
    const { sizeBytes: size, freeBytes: free } = subvolume;
    if (size === null || free === null || known < leastHistoryMs) return null;
    sizeBytes += size;
    // The current use counts too: a burst of minutes is not in the history yet.
    highestBytes += Math.max(highestUse(history, trend), size - free);
    // The rise is measured from the first day's peak to the last day's, so it covers one day less than the history.
    riseBytes += (trend.greatestRiseBytes * usefulHistoryMs) / (Math.min(known, usefulHistoryMs) - dayMs);
    historyMs = Math.min(historyMs, known);
  }
  const leftPercent = (100 * (sizeBytes - highestBytes - riseBytes)) / sizeBytes;
  if (!(leftPercent >= leastFreePercent)) return null;
  const days = formatDuration(Math.floor(Math.min(historyMs, usefulHistoryMs) / dayMs) * dayMs);
  return `it is too early to expand it: in ${formatDuration(usefulHistoryMs)}, ${inPercent(leftPercent)} will still be free even at the fastest growth of the last ${days} (${formatBytes(Math.round(riseBytes))})`;
}
