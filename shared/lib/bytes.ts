// Formats and parses sizes in powers of 1024, as df -h and Gluster do.
import { MortarError } from './errors.ts';

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'] as const;

/** Formats `bytes` with a short number and a unit: "0 B", "1023 B", "1.5 GiB", "12 TiB", "512 MiB". Negative sizes keep their sign. */
export function formatBytes(bytes: number): string {
  const sign = bytes < 0 ? '-' : '';
  let value = Math.abs(bytes);
  let unit = 0;
  // 1023.95 would be rounded to 1024, which is 1.0 of the next unit.
  while (roundFor(value) >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${sign}${String(roundFor(value))} ${units[unit]}`;
}

/** Rounds down to a size that `formatBytes` shows exactly, for a limit. */
export function roundDownBytes(bytes: number): number {
  const unit = 1024 ** Math.floor(Math.log2(Math.max(1, bytes)) / 10);
  const step = bytes < 10 * unit ? unit / 10 : unit;
  return Math.floor(Math.floor(bytes / step) * step);
}

/** Formats two sizes for a comparison: as `formatBytes` does, or in exact bytes if both would look the same. */
export function formatSizes(a: number, b: number): readonly [string, string] {
  const [one, other] = [formatBytes(a), formatBytes(b)];
  return one === other && a !== b ? [`${a} bytes`, `${b} bytes`] : [one, other];
}

/** Formats `bytes` for a command or a file, without rounding: "5GiB", "1500MiB" or "1001B". */
export function formatExactBytes(bytes: number): string {
  let value = bytes;
  let unit = 0;
  while (value > 0 && value % 1024 === 0 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${value}${units[unit]}`;
}

/** People do not count in bytes, so a smaller number without a unit is a mistake. */
const plainFrom = 1024 ** 2;

/** Returns `bytes` for a file that people may edit: as a number, or with a unit where `parseByteCount` needs one. */
export function writeBytes(bytes: number): number | string {
  return bytes > 0 && bytes < plainFrom ? `${bytes}B` : bytes;
}

/** Returns the number in `text` if it has no unit and is large enough to be a count of bytes, or else null. */
export function plainBytesIn(text: string): number | null {
  return /^\s*\d+(\.\d+)?\s*$/.test(text) && Number(text) >= plainFrom ? Number(text) : null;
}

/**
 * Returns the number of bytes in `text`, a number with a unit: `10GiB`, `1.5 TB`, `1,5TB` or `512M`. Units without the `i` are powers of 1024 too, as
 * in Gluster. Only 0 needs no unit. Throws MortarError('bad-input') for anything else.
 */
export function parseBytes(text: string): number {
  // 1,5 is a decimal number, but 1,500 may be either.
  const [, written = '', unit = ''] =
    /^\s*(\d+(?:\.\d+|,\d\d?)?)\s*(?:([KMGTPE]i?B?|B|bytes?)\s*)?$/i.exec(text) ?? [];
  const number = written.replace(',', '.');
  const power = units.findIndex((name) => name[0] === unit[0]?.toUpperCase());
  const bytes = Math.round(Number(number) * 1024 ** Math.max(0, power));
  if (number !== '' && bytes > Number.MAX_SAFE_INTEGER) {
    throw new MortarError(
      'bad-input',
      `invalid size "${text}": the limit is ${formatBytes(Number.MAX_SAFE_INTEGER)}`,
    );
  }
  if (unit === '' && Number(number) > 0) {
    const example = bytes < plainFrom ? `${written}GiB` : `${bytes}B for ${formatBytes(bytes)}`;
    throw new MortarError('bad-input', `invalid size "${text}": add a unit, for example ${example}`);
  }
  if (number === '' || !Number.isSafeInteger(bytes)) {
    throw new MortarError('bad-input', `invalid size "${text}": write for example 10GiB or 512M`);
  }
  return bytes;
}

/** Adds the unit B to a large number without a unit. Only for keys that are counts of bytes, or together with a warning. */
export function withByteUnit(text: string): string {
  return plainBytesIn(text) === null ? text : `${text.trim()}B`;
}

/** Like `parseBytes`, but reads a large number without a unit as bytes. */
export function parseByteCount(text: string): number {
  return parseBytes(withByteUnit(text));
}

/** Whether `text` has a unit such as TB, which is a power of 1000 on the label of a disk and a power of 1024 in Gluster. */
export function hasAmbiguousUnit(text: string): boolean {
  return /\d\s*[KMGTPE]B?\s*$/i.test(text);
}

/** `parseByteCount` for the size that identifies a disk, which must be right to the byte. */
export function parseDiskSize(text: string): number {
  if (hasAmbiguousUnit(text)) throw new MortarError('bad-input', `invalid size "${text}": it is not exact`);
  return parseByteCount(text);
}

/** One decimal below 10, none above. */
function roundFor(value: number): number {
  return value < 10 ? Math.round(value * 10) / 10 : Math.round(value);
}
