// Parses sizes, percentages, rates and durations in the file. Invalid values are reported with their key.
import { parseBytes, plainBytesIn } from '../../../shared/lib/bytes.ts';
import { parseDuration } from '../../../shared/lib/duration.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { parsePercent } from '../../../shared/lib/percent.ts';
import type { GrowthRate } from '../../core/what-if/described-cluster.ts';

/** Returns the bytes of `10TiB`, or 0 if the text is invalid. */
export function readBytes(text: string, pointer: string, refuse: Refuse): number {
  return orRefuse(() => parseBytes(text), 0, pointer, refuse);
}

/** Returns the ms of `1d`, or 0 if the text is invalid. */
export function readDurationMs(text: string, pointer: string, refuse: Refuse): number {
  return orRefuse(() => parseDuration(text), 0, pointer, refuse);
}

/** Returns the bytes of `10TiB`, or the percentage in `0.5%`. Returns 0 bytes if the text is invalid. */
export function readAmount(
  text: string,
  pointer: string,
  refuse: Refuse,
): { readonly bytes: number } | { readonly percent: number } {
  if (text.includes('%')) return { percent: orRefuse(() => parsePercent(text), 0, pointer, refuse) };
  const number = text.trim();
  if (/^[0-9.]+$/.test(number) && Number(number) > 0 && plainBytesIn(number) === null) {
    refuse(pointer, `"${number}" has no unit: write "${number}%" or "${number}GiB"`);
    return { bytes: 0 };
  }
  return { bytes: readBytes(text, pointer, refuse) };
}

/** Returns the usage in `text`. `what` is the volume or share that would have more data than its size. */
export function readUse(
  text: string,
  what: string,
  pointer: string,
  refuse: Refuse,
): ReturnType<typeof readAmount> {
  const used = readAmount(text, pointer, refuse);
  if ('percent' in used && used.percent > 100)
    refuse(pointer, `${text} is more than the size of the ${what}`);
  return used;
}

/** Returns the growth per day in `text`. */
export function readGrowth(text: string, pointer: string, refuse: Refuse): GrowthRate {
  const growth = readAmount(text, pointer, refuse);
  if ('bytes' in growth) return { kind: 'bytes', bytesPerDay: growth.bytes };
  if (growth.percent > 100) refuse(pointer, `${text} per day exceeds the limit of 100%`);
  return { kind: 'percent', percentPerDay: growth.percent };
}

/** Returns the result of `read`. If that throws MortarError('bad-input'), reports the problem for the key and returns `otherwise`. */
function orRefuse<T>(read: () => T, otherwise: T, pointer: string, refuse: Refuse): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    refuse(pointer, error.message);
    return otherwise;
  }
}

/** Reports a problem with the key at a JSON pointer. */
export type Refuse = (pointer: string, sentence: string) => void;
