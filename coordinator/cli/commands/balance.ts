// The effect of a rebalance: the usage of each subvolume before and after it, the data to move, and the duration.
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Balance } from '../../../shared/model/plan/plan.ts';
import { renderTable } from '../table.ts';
import { ordinal, size } from '../wording.ts';

export function renderBalance(
  { subvolumes, movingBytes, expectedMs, assumedMs }: Balance,
  width: number | null,
): string {
  const table = renderTable(
    [
      { title: 'SUBVOLUME', align: 'right' },
      { title: 'SIZE', align: 'right' },
      { title: 'USED BEFORE', align: 'right' },
      { title: 'USED AFTER', align: 'right' },
      { title: 'CHANGE', align: 'right' },
    ],
    subvolumes.map(({ index, sizeBytes, freeBytesBefore, freeBytesAfter }) => [
      ordinal(index),
      size(sizeBytes),
      usedPercent(sizeBytes, freeBytesBefore),
      usedPercent(sizeBytes, freeBytesAfter),
      `${freeBytesAfter > freeBytesBefore ? '-' : '+'}${size(Math.abs(freeBytesAfter - freeBytesBefore))}`,
    ]),
    width,
  );
  const ms = expectedMs ?? assumedMs;
  const rate = expectedMs === null ? 'an assumed rate' : 'the rate measured on this volume';
  const duration = ms === undefined ? 'unknown' : `${formatDuration(ms)} (at ${rate})`;
  return `${table}Data to move: ${size(movingBytes)}\nExpected duration: ${duration}\n`;
}

function usedPercent(sizeBytes: number, freeBytes: number): string {
  return sizeBytes === 0 ? '-' : `${(100 - (100 * freeBytes) / sizeBytes).toFixed(1)}%`;
}
