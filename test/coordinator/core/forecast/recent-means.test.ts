// Means of steps: their gaps, their limit, and a clock that is set.
import { expect, test } from 'vitest';
import { meansAt, type RecentMeans, withSample } from '../../../../coordinator/core/forecast/recent-means.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';

/** Each sample has its minute as its value. */
const sampledAt = (minutes: number[]) =>
  minutes.reduce<RecentMeans<'x'>>((recent, x) => withSample(recent, { x }, x * minuteMs), {});

test.each([
  ['a step has the mean of its samples', [1, 1.25, 1.5, 2], [null, 1.25, 2, null]],
  ['a step without samples is unknown', [0, 3], [0, null, null, 3]],
  ['a clock that is set back starts again', [2, 3, 1], [null, 1, null, null]],
  ['a clock that jumps by years leaves nothing', [1, 1e8], [null, null, null, null]],
])('%s', (_, minutes, expected) => {
  expect(
    [0, 1, 2, 3].map((minute) => meansAt(sampledAt(minutes), 'hour', minute * minuteMs)?.x ?? null),
  ).toEqual(expected);
});

test('three days leave an hour of minutes and a day of half hours', () => {
  const { hour, day } = sampledAt(Array.from({ length: 3 * 1440 }, (_, minute) => minute));
  expect([hour?.means.x.length, day?.means.x.length]).toEqual([60, 48]);
});
