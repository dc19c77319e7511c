// How fast a volume fills, and how long its space lasts, from the forecasts of its subvolumes. The subvolume that is full first triggers a
// growth, but its size depends on the whole volume, because new files also go to the new bricks.

import { memoize } from '../../../shared/lib/memoize.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { quotaKey } from '../cluster/subvolume-key.ts';
import { type History, noHistory } from '../forecast/fold-history.ts';
import { type Forecast, forecastFull } from '../forecast/forecast-full.ts';
import { isGrowthDue, judgeForecast } from '../forecast/judge-forecast.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { type Crossed, describeFullest, judgeLevel, type Level } from './level.ts';
import { historyAfterFreeing } from './waste-history.ts';

/** The threshold that `volume` has crossed at `now` (ms since 1970); if it has crossed none, its forecast. */
export function judgeTrigger(facts: VolumeFacts, now: number): Level {
  const level = judgeLevel(facts.volume, facts.policy);
  return level.kind === 'above' ? (forecastLevel(facts, now) ?? level) : level;
}

/** The lead time of the policy and the time that the directories take, ms; null if the policy ignores forecasts. */
export function leadTimeOf(facts: VolumeFacts): number | null {
  const { forecast } = facts.policy;
  return forecast === null ? null : forecast.leadTimeHours * hourMs + directoryMsOf(facts);
}

/** The policy's forecast as a threshold that is crossed at `now` (ms since 1970); null if no subvolume will be full that soon. */
export function forecastLevel(facts: VolumeFacts, now: number): Crossed | null {
  const leadTimeMs = leadTimeOf(facts);
  if (leadTimeMs === null) return null;
  const [due] = forecastsOf(facts)
    .filter(({ forecast }) => isGrowthDue(forecast, leadTimeMs, now))
    .sort((a, b) => a.forecast.fullAt.likely - b.forecast.fullAt.likely);
  if (due === undefined) return null;
  const { sentence } = judgeForecast(due.forecast, leadTimeMs, now);
  const words = `${describeFullest(due.subvolume)}, and will be ${sentence}`;
  return { kind: 'below', fullest: due.subvolume, by: 'forecast', words };
}

/** The growth of the volume in bytes per day, all subvolumes together; null if no forecast shows a growth. */
export function fillRateOf(facts: VolumeFacts): number | null {
  const forecasts = forecastsOf(facts);
  if (forecasts.length === 0) return null;
  return forecasts.reduce((sum, { forecast }) => sum + forecast.bytesPerDay, 0);
}

/** The time until the first subvolume is full, ms; null if no forecast shows one that will be. */
export function lastsUntilFirstFull(facts: VolumeFacts, now: number): number | null {
  const times = forecastsOf(facts).map(({ forecast }) => forecast.fullAt.likely - now);
  return times.length === 0 ? null : Math.max(0, Math.min(...times));
}

/** How long `space` lasts at `bytesPerDay`, ms; null if it does not fill up. */
export function lasts(space: Space, bytesPerDay: number | null): number | null {
  if (bytesPerDay === null || bytesPerDay <= 0) return null;
  return Math.round((space.freeBytes / bytesPerDay) * dayMs);
}

/** Whether `space` lasts for the lead time of the policy and `directoryMs`; true if none is set or the volume does not fill up. */
export function lastsForLeadTime(
  space: Space,
  policy: Policy,
  bytesPerDay: number | null,
  directoryMs = 0,
): boolean {
  const time = lasts(space, bytesPerDay);
  return (
    time === null || policy.forecast === null || time > policy.forecast.leadTimeHours * hourMs + directoryMs
  );
}

function forecastsOf({ state, volume, policy }: VolumeFacts): { subvolume: Subvolume; forecast: Forecast }[] {
  const minimumHistoryMs = (policy.forecast?.minHistoryHours ?? 24) * hourMs;
  return volume.subvolumes.flatMap((subvolume) => {
    const forecast = forecastSubvolume(state, volume.volume, subvolume, minimumHistoryMs);
    return forecast === null ? [] : { subvolume, forecast };
  });
}

/**
 * The forecast for `subvolume`, with at least `minimumHistoryMs` of history. Null if its use is flat or shrinks, or if its history is too
 * short.
 */
export function forecastSubvolume(
  state: Pick<State, 'histories'> & Partial<Pick<State, 'plans'>>,
  volume: Volume,
  subvolume: Subvolume,
  minimumHistoryMs: number,
): Forecast | null {
  const { sizeBytes } = subvolume;
  if (sizeBytes === null) return null;
  return forecastOf(historyAfterFreeing(state, volume, subvolume), sizeBytes, minimumHistoryMs);
}

/** Cached, because an activation asks several times for each subvolume. */
const forecastOf = memoize((history: History, sizeBytes: number, minimumHistoryMs: number) =>
  forecastFull(history, { sizeBytes, minimumHistoryMs }),
);

/** The same for the quota on the root of `volume`; also null if none is set. */
export function forecastQuota(
  { histories }: Pick<State, 'histories'>,
  { volume, quota }: ClusterVolume,
  minimumHistoryMs: number,
): Forecast | null {
  if (quota.kind !== 'set') return null;
  const history = histories.get(quotaKey(volume.id)) ?? noHistory;
  return forecastOf(history, quota.limitBytes, minimumHistoryMs);
}
