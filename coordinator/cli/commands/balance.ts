// The effect of a rebalance: the usage of each subvolume before and after it, the data to move, and the duration.
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Balance } from '../../../shared/model/plan/plan.ts';
import { balanceFields } from '../../columns/plans.ts';
import { size } from '../../columns/wording.ts';
import { renderList } from '../list/list.ts';

export function renderBalance(
  { subvolumes, movingBytes, expectedMs, assumedMs }: Balance,
  width: number | null,
): string {
  const table = renderList({ fields: balanceFields, empty: '' }, subvolumes, width);
  const ms = expectedMs ?? assumedMs;
  const rate = expectedMs === null ? 'an assumed rate' : 'the rate measured on this volume';
  const duration = ms === undefined ? 'unknown' : `${formatDuration(ms)} (at ${rate})`;
  return `${table}Data to move: ${size(movingBytes)}\nExpected duration: ${duration}\n`;
}
