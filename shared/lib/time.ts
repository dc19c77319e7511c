// Durations in ms, the unit of all times in Mortar, and how a time is written.

export const minuteMs = 60_000;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

/** Date throws for times that an agent with a broken clock may report. */
const lastTime = Date.UTC(9999, 11, 31, 23, 59, 59);

/** A time in UTC, to the second: `2026-11-21 10:45:00Z`. `time` is ms since 1970. */
export function atTime(time: number): string {
  const text = new Date(Math.min(Math.max(0, time), lastTime)).toISOString();
  return `${text.slice(0, 10)} ${text.slice(11, 19)}Z`;
}
