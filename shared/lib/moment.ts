// Reads dates and times as people write them: `2026-12-20`, `2026-12-20 18:30` or `2026-12-20T18:30:00+01:00`, and times of day.
import { MortarError } from './errors.ts';
import { hourMs, minuteMs } from './time.ts';

const dateAndTime =
  /^(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)(?: *Z|(?:T|,? +)(?<hour>\d\d?):(?<minute>\d\d)(?::(?<second>\d\d(?:\.\d+)?))?(?: *(?:Z|UTC|(?<sign>[+-])(?<zone>0?\d|1[0-4])(?::?(?<rest>[0-5]\d))?))?)?$/i;

/** Returns the time in `text` in ms since 1970, or null if it is none. Without a zone it is in UTC. */
export function parseMoment(text: string): number | null {
  const wanted = text.trim();
  // The times in JSON are in ms since 1970.
  if (/^\d{13}$/.test(wanted)) return Number(wanted);
  const parts = dateAndTime.exec(wanted)?.groups;
  if (parts === undefined) return null;
  const {
    year,
    month = '',
    day = '',
    hour = '0',
    minute = '00',
    second = '00',
    sign,
    zone = '0',
    rest = '0',
  } = parts;
  const date = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  const time = Date.parse(`${date}T${hour.padStart(2, '0')}:${minute}:${second}Z`);
  if (Number.isNaN(time) || Number(day) > daysIn(Number(year), Number(month))) return null;
  const aheadMs = Number(zone) * hourMs + Number(rest) * minuteMs;
  return time - (sign === '-' ? -aheadMs : aheadMs);
}

/** Date.parse takes 30 February for 2 March. */
function daysIn(year: number, month: number): number {
  const isLeap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  return [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
}

/** Returns `06:00` for `6:00`, `06:00:00`, `6am` and `6:00 AM`. Throws MortarError('bad-input') for anything else. */
export function parseTimeOfDay(text: string): string {
  const [, typed = '', minutes = '00', half] =
    /^\s*(\d{1,2})(?::(\d{2})(?::00(?:\.0+)?)?\s*|(?=\s*[ap]m)\s*)([ap]m)?\s*$/i.exec(text) ?? [];
  const isOfHalf = half === undefined || (Number(typed) >= 1 && Number(typed) <= 12);
  const hours = half === undefined ? Number(typed) : (Number(typed) % 12) + (/^p/i.test(half) ? 12 : 0);
  const isTime = typed !== '' && isOfHalf && hours * 60 + Number(minutes) <= 24 * 60 && Number(minutes) < 60;
  if (isTime) return `${String(hours).padStart(2, '0')}:${minutes}`;
  throw new MortarError('bad-input', `invalid time "${text}": write for example 22:00, in 24 hours`);
}
