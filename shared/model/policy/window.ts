// A maintenance window: the days and hours in which Mortar may start an automatic growth or long work. It uses UTC, because daylight saving
// time would shift the window unexpectedly.
import { type Static, Type } from 'typebox';
import { dayMs, minuteMs } from '../../lib/time.ts';
import { weekdays } from '../../lib/weekdays.ts';
import { OneOf } from '../schema.ts';

const timeOfDay = '([01][0-9]|2[0-3]):[0-5][0-9]';

/** Returns the schema of a window. `days` and `to` are the descriptions of these fields. */
export function windowOf(days: string, to: string) {
  return Type.Object(
    {
      days: Type.Array(OneOf(weekdays), {
        minItems: 1,
        maxItems: 7,
        uniqueItems: true,
        'x-kind': 'weekdays',
        description: days,
      }),
      from: Type.String({
        pattern: `^${timeOfDay}$`,
        'x-kind': 'time',
        description: 'When the window opens, as HH:MM in UTC',
      }),
      to: Type.String({ pattern: `^(${timeOfDay}|24:00)$`, 'x-kind': 'time', description: to }),
    },
    { additionalProperties: false },
  );
}

export const MaintenanceWindow = windowOf(
  'Days on which the window for automatic changes opens. While it is closed, `mode=auto` starts no plan. For running plans, see `longWork.outsideWindow`. Operators can approve plans at any time. `window=none`, the default, means always. Reason for the default: adding bricks only delays clients for seconds, but a full volume stops them',
  'When the window closes, as HH:MM in UTC. 24:00 is the end of the day. If it is earlier than `from`, the window closes on the next day',
);
export type MaintenanceWindow = Static<typeof MaintenanceWindow>;

/** Returns when `window` opens next (ms since 1970). Null if it is open at `now`. */
export function nextOpening(window: MaintenanceWindow, now: number): number | null {
  const opensAt = minutesOf(window.from) * minuteMs;
  const closesAt = minutesOf(window.to) * minuteMs;
  const lengthMs = closesAt > opensAt ? closesAt - opensAt : closesAt + dayMs - opensAt;
  const midnight = Math.floor(now / dayMs) * dayMs;
  // Starts with yesterday, whose window may extend into today.
  for (let day = -1; day <= 7; day += 1) {
    const start = midnight + day * dayMs;
    // 1 January 1970 was a Thursday.
    const weekday = weekdays[(start / dayMs + 3) % 7];
    if (weekday === undefined || !window.days.includes(weekday)) continue;
    if (start + opensAt > now) return start + opensAt;
    if (now < start + opensAt + lengthMs) return null;
  }
  // Unreachable, because the schema requires at least one day.
  return now + dayMs;
}

function minutesOf(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number);
  return hours * 60 + minutes;
}
