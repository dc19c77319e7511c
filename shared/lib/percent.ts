// Parses percentages, and rounds them for users.
import { MortarError } from './errors.ts';

/** Returns the number in `15%`, `0.5 %`, `0,5%` or `15`. Throws MortarError('bad-input') for anything else. */
export function parsePercent(text: string): number {
  // 0,5 is a decimal number, but 1,000 may be either.
  const [, number] = /^\s*(\d+(?:\.\d+|,\d\d?)?)\s*(?:%\s*)?$/.exec(text) ?? [];
  if (number !== undefined) return Number(number.replace(',', '.'));
  throw new MortarError('bad-input', `invalid percentage "${text}": write for example 15%`);
}

/** Returns the used part as a whole number. Only a full one is 100. More than 100% is free if a filesystem has grown since its last report. */
export function usedPercent(freePercent: number): number {
  return Math.round(Math.min(Math.max(0, 100 - freePercent), freePercent > 0 ? 99 : 100));
}
