// Values as the texts of fields, PURE. Each text is valid input that gives exactly the same value again.
import { formatBytes, formatExactBytes, parseBytes } from '../../../shared/lib/bytes.ts';
import { formatDuration, parseDuration } from '../../../shared/lib/duration.ts';

/** Returns `10.4 GiB`, or a whole number of a smaller unit if three decimals are too few. */
export function exactSize(bytes: number): string {
  const [, unit] = formatBytes(bytes).split(' ');
  const short = `${Number((bytes / parseBytes(`1 ${unit}`)).toFixed(3))} ${unit}`;
  return parseBytes(short) === bytes ? short : formatExactBytes(bytes).replace(/\d+/, '$& ');
}

function exactDuration(seconds: number): string {
  const short = formatDuration(seconds * 1_000);
  return parseDuration(short) === seconds * 1_000 ? short : `${seconds}s`;
}

/** Returns a setting of a policy with the unit that its key names. */
export function exactSetting(key: string, value: string): string {
  if (value === 'none' || value === '0') return value;
  if (/bytes/i.test(key)) return exactSize(Number(value));
  return key.endsWith('Seconds') ? exactDuration(Number(value)) : value;
}

/** Returns the number in a field. Any other text goes to the API as it is, which then says what is allowed. */
export function numberIn(text: string): number {
  return /^\s*\d+\s*$/.test(text) ? Number(text) : (text as never);
}
