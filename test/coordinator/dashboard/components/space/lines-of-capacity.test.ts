// The size in the capacity chart rises where an expansion is marked.
import { expect, test } from 'vitest';
import { linesOfCapacity } from '../../../../../coordinator/dashboard/components/space/lines-of-capacity.ts';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';

test.each([
  [[40], '30:200 40:300 90:300'],
  [[40, 50], '30:100 40:200 50:300 90:300'],
  [[20], '30:300 90:300'],
])('with expansions at the minutes %j of the first hour, the sizes are %s', (minutes, sizes) => {
  const { times, lines, marks } = linesOfCapacity({
    ...{ asOf: 90 * minuteMs, sizeBytes: 300, usedBytes: 80, bytesPerDay: null },
    emptySlots: { total: 0, freeBytes: 0 },
    points: [30, 90].map((at) => ({ at: at * minuteMs, usedBytes: 80, sizeBytes: 300 })),
    expansions: minutes.map((at) => ({ at: at * minuteMs, volume: 'vol1' as VolumeName, addedBytes: 100 })),
  });
  expect(times.map((at, index) => `${at / minuteMs}:${lines[0]?.values[index]}`).join(' ')).toBe(sizes);
  expect(marks.map(({ at }) => at)).toEqual(times.slice(1, -1));
});
