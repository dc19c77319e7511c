// What the chart of a subvolume draws: the past as it was, and the future up to where it is full.
import { expect, test } from 'vitest';
import {
  linesOfUse,
  usualRange,
} from '../../../../../coordinator/dashboard/components/space/lines-of-use.ts';

const points = [0, 60_000].map((at) => ({ at, usedBytes: 40, mostUsedBytes: 40, sizeBytes: 100 }));

test('without a forecast there is only the past', () => {
  const { times, lines } = linesOfUse(points, undefined, 600_000);
  expect(times).toEqual([0, 60_000]);
  expect(lines.map(({ label }) => label)).toEqual(['Size', 'Used']);
});

test('a forecast goes on from the newest point, and is full when it says so', () => {
  const fullAt = { early: 360_000, likely: 660_000, late: null };
  const { times, lines } = linesOfUse(points, { fullAt }, 600_000);
  expect([times[1], times.at(-1)]).toEqual([60_000, 660_000]);
  const last = Object.fromEntries(lines.map(({ label, values }) => [label, values.at(-1)]));
  expect(last).toEqual({ Size: 100, Used: null, 'At the earliest': 100, 'At the latest': 40, Forecast: 100 });
  expect(lines[4]?.values[times.indexOf(360_000)]).toBe(70);
});

test.each([
  [null, 'month'],
  [3_600_000, 'day'],
  [40 * 86_400_000, 'month'],
])('with a history of %s ms it looks back on the last %s', (historyMs, range) => {
  expect(usualRange(historyMs)).toBe(range);
});
