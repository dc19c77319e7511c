// The time zone of all times on the dashboard: the one of the browser, or UTC, as in most logs.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';

export const timeZones = ['local', 'UTC'] as const;
export type TimeZone = (typeof timeZones)[number];

const key = 'mortar-time-zone';

/** The time zone that the user selected on an earlier visit. */
export function keptTimeZone(): TimeZone {
  return localStorage.getItem(key) === 'UTC' ? 'UTC' : 'local';
}

export function keepTimeZone(zone: TimeZone): void {
  localStorage.setItem(key, zone);
}

export const TimeZoneContext = createContext<TimeZone>('local');

export function useTimeZone(): TimeZone {
  return useContext(TimeZoneContext);
}

const clocks = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const;
const withSeconds = { day: 'numeric', month: 'short', ...clocks, second: '2-digit' } as const;

/** Returns `21 Nov`. */
export const formatDay = formatter({ day: 'numeric', month: 'short' });
/** Returns `10:00`. */
export const formatHour = formatter(clocks);
/** Returns `21 Nov, 10:00:00`. */
export const formatMoment = formatter(withSeconds);
/** Returns `21 Nov 2026, 10:00:00 UTC`. */
export const formatTime = formatter({ ...withSeconds, year: 'numeric', timeZoneName: 'short' });

/** Returns `text` with all times, which the API writes as `2026-11-21 10:00:00Z`, in another zone. */
export function withTimesIn(text: string, zone: TimeZone): string {
  return text.replace(/\b\d{4}-\d\d-\d\d \d\d:\d\d(:\d\d)?Z/g, (time) => {
    const at = Date.parse(time.replace(' ', 'T'));
    return Number.isNaN(at) ? time : formatTime(at, zone);
  });
}

/** Formatters are expensive to create, so there is one for each zone. */
function formatter(options: Intl.DateTimeFormatOptions): (at: number, zone: TimeZone) => string {
  const made = new Map<TimeZone, Intl.DateTimeFormat>();
  return (at, zone) => {
    const format =
      made.get(zone) ??
      new Intl.DateTimeFormat(undefined, { ...options, ...(zone === 'UTC' && { timeZone: 'UTC' }) });
    made.set(zone, format);
    return format.format(at);
  };
}

/**
 * Returns the value of an input for date and time: `2026-11-21T10:00`. `text` is from such an input, with `Z` at its end if UTC was
 * selected then.
 */
export function inputValue(text: string, zone: TimeZone): string {
  if (text.endsWith('Z') === (zone === 'UTC')) return text.replace('Z', '');
  const at = Date.parse(text);
  if (Number.isNaN(at)) return '';
  const offsetMs = zone === 'UTC' ? 0 : new Date(at).getTimezoneOffset() * 60_000;
  return new Date(at - offsetMs).toISOString().slice(0, 16);
}
