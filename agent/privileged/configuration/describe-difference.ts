// Describes the difference between the expected and the actual text for operators. PURE.
import {
  mostDifferenceLines,
  mostLineChars,
} from '../../../shared/model/configuration/configuration-state.ts';

/** Returns `- ` lines of `wanted` that are missing from `found`, and `+ ` lines that are only in `found`; empty if the texts are equal. */
export function describeDifference(wanted: string, found: string): string[] {
  if (wanted === found) return [];
  const missing = without(linesOf(wanted), linesOf(found)).map((line) => `- ${line}`);
  const extra = without(linesOf(found), linesOf(wanted)).map((line) => `+ ${line}`);
  const all = [...missing, ...extra];
  if (all.length === 0) return ['the same lines in another order'];
  return shortenDifference(all).map(printable);
}

/** Returns `lines` within the limits of a report. */
export function shortenDifference(lines: readonly string[]): string[] {
  const shown = lines.slice(0, mostDifferenceLines).map((line) => line.slice(0, mostLineChars));
  return lines.length > shown.length ? [...shown, `and ${lines.length - shown.length} more lines`] : shown;
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** Returns the lines that occur more often in `lines` than in `others`, as many times as the difference. */
function without(lines: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const line of others) counts.set(line, (counts.get(line) ?? 0) + 1);
  return lines.filter((line) => {
    const left = counts.get(line) ?? 0;
    if (left > 0) counts.set(line, left - 1);
    return left === 0;
  });
}

function printable(line: string): string {
  return [...line].map((letter) => (letter === '\t' ? ' ' : isControl(letter) ? '?' : letter)).join('');
}

/** Control characters could move the cursor or change the settings of the terminal that shows this text. */
function isControl(letter: string): boolean {
  const code = letter.charCodeAt(0);
  return code < 0x20 || (code >= 0x7f && code < 0xa0);
}
