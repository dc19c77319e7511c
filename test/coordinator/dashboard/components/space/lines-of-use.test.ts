// What the chart of a subvolume draws: the past as it was, and the future up to where it is full.
import { expect, test } from 'vitest';
import {
  linesOfUse,
  usualRange,
  withExpansions,
} from '../../../../../coordinator/dashboard/components/space/lines-of-use.ts';
import type { PlanId } from '../../../../../shared/model/names.ts';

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
  [60_000, 'hour'],
  [3_600_000, 'day'],
  [40 * 86_400_000, 'month'],
])('with a history of %s ms it looks back on the last %s', (historyMs, range) => {
  expect(usualRange(historyMs)).toBe(range);
});

const expansion = {
  at: 90_000,
  plan: 'grow-1' as PlanId,
  sizeBytesBefore: 100,
  sizeBytesAfter: 200,
  usedBytesBefore: 50,
};
const grown = (at: number) => ({ at, usedBytes: 70, mostUsedBytes: 70, sizeBytes: 200 });

test.each([
  ['between two samples', [...points, grown(120_000)], 0, '0:100 60000:100 90000:200 120000:200', 1],
  ['before the first sample', [grown(120_000)], 0, '89000:100 90000:200 120000:200', 1],
  ['before the range', [grown(120_000)], 100_000, '120000:200', 0],
  ['whose history was lost', [grown(9_000_000)], 0, '9000000:200', 0],
])('an expansion %s', (_, sampled, from, sizes, count) => {
  const { points, marks } = withExpansions(sampled, [expansion], from);
  expect(points.map(({ at, sizeBytes }) => `${at}:${sizeBytes}`).join(' ')).toBe(sizes);
  expect(marks).toEqual([{ at: 90_000, label: '+100 B' }].slice(0, count));
});
