// Formats values for tables and the terminal, PURE. Unknown values are "?", never 0.
import { formatBytes } from '../../shared/lib/bytes.ts';
import { counted } from '../../shared/lib/counted.ts';
import { formatDuration } from '../../shared/lib/duration.ts';
import { usedPercent } from '../../shared/lib/percent.ts';
import type { Plan } from '../../shared/model/plan/plan.ts';

export function size(bytes: number | null): string {
  return bytes === null ? '?' : formatBytes(bytes);
}

/** Returns "4s ago". Rounded up to whole seconds, because time has passed since the request. */
export function ago(ageMs: number): string {
  return `${formatDuration(Math.max(1, Math.ceil(ageMs / 1000)) * 1000)} ago`;
}

/** Returns "2/3", or "unknown". */
export function outOf(part: number | undefined, whole: number | undefined, unknown = 0): string {
  if (part === undefined || whole === undefined || (unknown > 0 && unknown === whole)) return 'unknown';
  return `${part}/${whole}${unknown > 0 ? `, ${unknown} unknown` : ''}`;
}

const barLength = 10;

/** Returns the usage as `[#####-----]  50%`. */
export function bar(freePercent: number | null): string {
  return freePercent === null ? `[${'?'.repeat(barLength)}]   ?%` : gauge(usedPercent(freePercent));
}

/** Formats `percent`, a whole number, as `[####------]  37%`. Only 0% is empty, and only 100% is full. */
export function gauge(percent: number): string {
  const filled = percent >= 100 ? barLength : Math.min(barLength - 1, Math.ceil((percent * barLength) / 100));
  return `[${'#'.repeat(filled)}${'-'.repeat(barLength - filled)}] ${String(percent).padStart(3)}%`;
}

/** Describes how many groups of servers hold all copies of some files, and how widely the copies are distributed. */
export function describeSharing({ copysets, scatterWidth }: Pick<Plan, 'copysets' | 'scatterWidth'>): string {
  return `Groups of servers that hold the same files: ${copysets.after} (before: ${copysets.before}). Each server shares files with at most ${counted(scatterWidth.after, 'other server')} (before: ${scatterWidth.before})`;
}

/** Converts an index of Gluster or the API, which count from 0, to the numbering from 1 in texts. */
export function ordinal(index: number): string {
  return String(index + 1);
}

/** Returns the free percentage of `space`; null if it is unknown. */
export function freePercentOf(
  space: { readonly sizeBytes?: number | null; readonly freeBytes?: number | null } | null,
): number | null {
  return !space?.sizeBytes || space.freeBytes == null ? null : (100 * space.freeBytes) / space.sizeBytes;
}
