// How fast a volume fills, and how long its space lasts. The subvolume that is full first triggers a
// growth, but its size depends on the whole volume, because new files also go to the new bricks.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { forecastAt } from '../forecast/forecast-full.ts';
import { isGrowthDue, judgeForecast } from '../forecast/judge-forecast.ts';
import { directoryMsOf } from '../plans/directory-time.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { forecastVolume } from './forecast-volume.ts';
import { type Crossed, describeFullest, judgeLevel, type Level } from './level.ts';
import { fillingOfParts, fillingOfWhole } from './volume-trends.ts';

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
  const [due] = [...fillingOfParts(facts, now)]
    .flatMap(([subvolume, { pace, roomBytes }]) => {
      const forecast = forecastAt(pace, roomBytes);
      return forecast !== null && isGrowthDue(forecast, leadTimeMs, now) ? { subvolume, forecast } : [];
    })
    .sort((a, b) => a.forecast.fullAt.likely - b.forecast.fullAt.likely);
  if (due === undefined) return null;
  // The trend alone decides, because new files that go elsewhere cannot be told from appends before they do.
  const shown = judgeForecast(
    forecastVolume(facts, now).subvolumes.get(due.subvolume) ?? null,
    leadTimeMs,
    now,
  );
  const pace = `fills at ${formatBytes(Math.round(due.forecast.bytesPerDay))} a day`;
  const words = `${describeFullest(due.subvolume)}, and ${shown.isDue ? `will be ${shown.sentence}` : pace}`;
  return { kind: 'below', fullest: due.subvolume, by: 'forecast', words };
}

/** The growth of the volume in bytes per day, all subvolumes together; null if no forecast shows a growth. */
export function fillRateOf(facts: VolumeFacts): number | null {
  const filling = fillingOfWhole(facts);
  return (filling && forecastAt(filling.pace, filling.roomBytes))?.bytesPerDay ?? null;
}

/** How long the whole volume would last with `space`, ms; null without a forecast. Like the forecast, it leaves room for the daily peak. */
export function wholeLasts(facts: VolumeFacts, space: Space): number | null {
  const peakBytes = (facts.volume.space?.freeBytes ?? 0) - (fillingOfWhole(facts)?.roomBytes ?? 0);
  return lasts({ ...space, freeBytes: Math.max(0, space.freeBytes - peakBytes) }, fillRateOf(facts));
}

/** How long `space` lasts at `bytesPerDay`, ms; null if it does not fill up. */
function lasts(space: Space, bytesPerDay: number | null): number | null {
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
