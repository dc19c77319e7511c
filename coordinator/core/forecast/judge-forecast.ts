// The forecast trigger: whether a subvolume will be full so soon that the growth must begin now.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Forecast } from './forecast-full.ts';

/** A forecast from older samples is ignored. */
const staleMs = 2 * hourMs;

/**
 * Whether `forecast` requires a growth at `now` (ms since 1970) that takes up to `leadTimeMs`. It does if the likely time is
 * within the lead time, or the early one within half of it: a fast trend of three days must not wait until the slow rate reflects it.
 */
export function isGrowthDue({ asOf, fullAt }: Forecast, leadTimeMs: number, now: number): boolean {
  return now - asOf <= staleMs && (fullAt.likely - now <= leadTimeMs || fullAt.early - now <= leadTimeMs / 2);
}

/** `isGrowthDue` with its reason. */
export function judgeForecast(
  forecast: Forecast | null,
  leadTimeMs: number,
  now: number,
): { readonly isDue: boolean; readonly sentence: string } {
  if (forecast === null) {
    return {
      isDue: false,
      sentence: 'no forecast: usage is not growing, or the history is too short',
    };
  }
  if (now - forecast.asOf > staleMs) {
    return { isDue: false, sentence: `the usage history ended ${formatDuration(now - forecast.asOf)} ago` };
  }
  const { early, likely, late } = forecast.fullAt;
  const isDue = isGrowthDue(forecast, leadTimeMs, now);
  const until = (at: number): string => formatDuration(Math.max(0, at - now));
  const range = `${until(early)} to ${late === null ? 'more than 2 years' : until(late)}`;
  const when = `full in ${until(likely)} (${range}) at ${formatBytes(Math.round(forecast.bytesPerDay))} a day`;
  return { isDue, sentence: isDue ? `${when}, within the lead time of ${formatDuration(leadTimeMs)}` : when };
}
