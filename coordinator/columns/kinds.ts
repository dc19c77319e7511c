// The kinds of values in lists, PURE: how each is shown to people, written for programs and read from `--filter`.
import { parseBytes } from '../../shared/lib/bytes.ts';
import { formatDuration, parseDuration } from '../../shared/lib/duration.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { parseMoment } from '../../shared/lib/moment.ts';
import { parsePercent } from '../../shared/lib/percent.ts';
import { atTime, dayMs } from '../../shared/lib/time.ts';
import { size } from './wording.ts';

/** A text, a number, or null if it is unknown or missing. Sizes are in bytes, times and durations in ms. */
export type Value = string | number | null;

interface Kind {
  /** Formats a value for people. */
  readonly show: (value: number) => string;
  /** Formats a value for programs. */
  readonly write: (value: number) => string;
  /** Parses what a user compares a value with. Throws MortarError('bad-input'). */
  readonly read: (text: string, now: number) => number;
  /** Stands for null. */
  readonly none: string;
  readonly align?: 'right';
}

const percent = {
  show: (value) => `${Math.ceil(value)}%`,
  write: (value) => value.toFixed(1),
  read: parsePercent,
  none: 'unknown',
  align: 'right',
} as const satisfies Kind;

/** The kinds of numbers. Everything else is text. */
export const kinds = {
  count: { show: String, write: String, read: readNumber, none: 'unknown', align: 'right' },
  /** A number that is a name, such as a status. */
  code: { show: String, write: String, read: readNumber, none: '-' },
  bytes: { show: size, write: String, read: parseBytes, none: 'unknown', align: 'right' },
  percent,
  /** The used percentage of a space. The page colours it. */
  usage: percent,
  /** A part such as 2/3, as a percentage. */
  share: {
    show: (value) => `${Math.floor(value)}%`,
    write: String,
    read: readShare,
    none: 'unknown',
  },
  duration: {
    show: formatDuration,
    write: (value) => String(Math.round(value / 1000)),
    read: (text) => parseDuration(withoutAgo(text)),
    none: '-',
  },
  time: { show: atTime, write: (value) => new Date(value).toISOString(), read: readTime, none: '-' },
} as const satisfies Record<string, Kind>;

export type KindName = keyof typeof kinds;

/** Returns the time in `text`: a date with or without a time (UTC unless it names a zone), `yesterday`, or an age such as `2h`. */
export function readTime(text: string, now: number): number {
  return readMoment(text, now) ?? now - readAge(text);
}

/** The same without an age, for which it returns null. */
export function readMoment(text: string, now: number): number | null {
  const today = now - (now % dayMs);
  const named = new Map([
    ['now', now],
    ['today', today],
    ['yesterday', today - dayMs],
  ]);
  return named.get(text.trim().toLowerCase()) ?? parseMoment(text);
}

/** Returns the duration in `2h` or `2h ago`. Throws MortarError('bad-input') with all forms of a time. */
export function readAge(text: string): number {
  try {
    return parseDuration(withoutAgo(text));
  } catch (error) {
    const forms = '2h, 3d, 2026-12-20 or "2026-12-20 18:30"';
    throw new MortarError('bad-input', `invalid time "${text}": use ${forms}`, { cause: error });
  }
}

function withoutAgo(text: string): string {
  return text.trim().replace(/\s*ago$/, '');
}

/** A number alone could be meant as a part, too. */
function readShare(text: string): number {
  const [, part, whole] = /^\s*(\d+)\s*\/\s*([1-9]\d*)\s*$/.exec(text) ?? [];
  if (part !== undefined) return (100 * Number(part)) / Number(whole);
  if (/%\s*$/.test(text)) return readNumber(text.replace(/\s*%\s*$/, ''));
  throw new MortarError('bad-input', `invalid part "${text}": use 100% or 2/3`);
}

function readNumber(text: string): number {
  if (/^-?\d+(\.\d+)?$/.test(text.trim())) return Number(text);
  throw new MortarError('bad-input', `invalid number "${text}"`);
}
