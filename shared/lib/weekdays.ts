// Parses lists of weekdays.
import { MortarError } from './errors.ts';

export const weekdays = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const;
export type Weekday = (typeof weekdays)[number];

const groups: ReadonlyMap<string, string> = new Map([
  ['weekdays', 'mon-fri'],
  ['weekend', 'sat-sun'],
  ['weekends', 'sat-sun'],
  ['daily', 'mon-sun'],
]);

/** Returns the days in `mon,tue`, `Monday`, `mon-fri` or `weekdays`, each once. Throws MortarError('bad-input') for anything else. */
export function parseWeekdays(text: string): Weekday[] {
  const items = text
    .replace(/(?<=\w{3})\s+(?=mon|tue|wed|thu|fri|sat|sun)/gi, ',')
    .replace(/[[\]"'\s]/g, '')
    .split(/[,;]/);
  return [...new Set(items.filter((item) => item !== '').flatMap(daysIn))];
}

function daysIn(item: string): Weekday[] {
  const [first = -1, last = first, ...rest] = (groups.get(item.toLowerCase()) ?? item)
    .split('-')
    .map(dayNumber);
  if (first < 0 || last < 0 || rest.length > 0)
    throw new MortarError('bad-input', `invalid day "${item}": write for example mon,tue or mon-fri`);
  // A range may extend over the end of the week: fri-mon.
  const count = ((last - first + 7) % 7) + 1;
  return Array.from({ length: count }, (_, index) => weekdays[(first + index) % 7] as Weekday);
}

/** Accepts `mon`, `Monday` and everything between. Returns -1 for no day. */
function dayNumber(text: string): number {
  const names = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
  return text.length < 3 ? -1 : names.findIndex((name) => name.startsWith(text.toLowerCase()));
}
