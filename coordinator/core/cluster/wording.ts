// Formats percentages, lists and times for sentences (sizes and durations: shared/lib). The result does not depend on the machine's locale
// or time zone.

import type { Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterBrick } from './cluster.ts';

/** `12.3%`: one decimal, rounded down, so 19.99% does not read as "20.0%, below 20%". */
export function inPercent(percent: number): string {
  return `${(Math.floor(percent * 10) / 10).toFixed(1)}%`;
}

/** `a`, `a and b`, `a, b and c`; lists of more than `atMost` are cut to "a, b and 7 more". */
export function listed(items: readonly string[], atMost = 5): string {
  const shown = items.length > atMost ? items.slice(0, atMost - 1) : items;
  const rest = items.length - shown.length;
  const parts = rest > 0 ? [...shown, `${rest} more`] : shown;
  const last = parts.at(-1) ?? '';
  return parts.length < 2 ? last : `${parts.slice(0, -1).join(', ')} and ${last}`;
}

export function listNames(items: readonly { readonly name: string }[]): string {
  return listed(items.map(({ name }) => name));
}

export function listBricks(members: readonly ClusterBrick[]): string {
  return listed(members.map(({ brick }) => brickSpec(brick)));
}

/** `films/2`: the subject for the subvolume with index 1. */
export function subvolumeSubject({ name }: Volume, index: number): string {
  return `${name}/${index + 1}`;
}
