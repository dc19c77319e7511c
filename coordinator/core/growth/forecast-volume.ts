// Forecasts when a volume as a whole will be full. New files go wherever there is room, so the rates of its subvolumes add up.
import { dayMs } from '../../../shared/lib/time.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { subvolumeKeyAt } from '../cluster/subvolume-key.ts';
import { type Forecast, horizonMs } from '../forecast/forecast-full.ts';
import { trendOf } from '../forecast/trend.ts';
import { forecastSubvolume } from './fill-rate.ts';

/** Null if no subvolume has a forecast from at least `minimumHistoryMs` of history, or if the space lasts beyond the horizon. */
export function forecastVolume(
  state: Pick<State, 'histories'>,
  { volume, subvolumes, space }: ClusterVolume,
  minimumHistoryMs: number,
): Forecast | null {
  const parts = subvolumes.flatMap((subvolume) => {
    const forecast = forecastSubvolume(state, volume, subvolume, minimumHistoryMs);
    if (forecast === null) return [];
    const { fast, slow } = trendOf(state.histories.get(subvolumeKeyAt(volume, subvolume.index))?.hours ?? []);
    return [{ forecast, rates: [fast, slow].flatMap((rate) => rate?.bytesPerDay ?? []) }];
  });
  if (subvolumes.length === 1) return parts[0]?.forecast ?? null;
  if (space === null || parts.length === 0) return null;
  const sumOf = (rateOf: (part: (typeof parts)[number]) => number): number =>
    parts.reduce((sum, part) => sum + rateOf(part), 0);
  const asOf = Math.max(...parts.map(({ forecast }) => forecast.asOf));
  const fullAt = (bytesPerDay: number): number | null => {
    const inMs = bytesPerDay <= 0 ? Infinity : (space.freeBytes / bytesPerDay) * dayMs;
    return inMs > horizonMs ? null : Math.round(asOf + inMs);
  };
  const bytesPerDay = sumOf(({ forecast }) => forecast.bytesPerDay);
  const likely = fullAt(bytesPerDay);
  if (likely === null) return null;
  const early = fullAt(sumOf(({ rates }) => Math.max(...rates))) ?? likely;
  const late = fullAt(sumOf(({ rates }) => Math.min(...rates)));
  const historyMs = Math.max(...parts.map(({ forecast }) => forecast.historyMs));
  return { fullAt: { early, likely, late }, bytesPerDay, asOf, historyMs };
}
