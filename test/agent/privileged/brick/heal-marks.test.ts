// Marks that linger, among those that come and go with every write.
import { expect, test } from 'vitest';
import { createHealMarks } from '../../../../agent/privileged/brick/heal-marks.ts';

const brick = '/bricks/b1/vol1';
type Look = readonly [seconds: number, marks: string, pid?: number | null];

function lastOf(looks: readonly Look[]): number | null {
  const heals = createHealMarks();
  const counts = looks.map(([seconds, names, pid = 1]) => {
    const marks = names === '' ? [] : names.split(' ');
    return heals(brick, pid, { count: marks.length, marks }, seconds * 1000);
  });
  return counts.at(-1) ?? null;
}

test.each<[string, number | null, readonly Look[]]>([
  ['one look says nothing of their age', null, [[0, 'a b']]],
  [
    'nor do looks over less than a minute',
    null,
    [
      [0, 'a b'],
      [30, 'a b'],
      [59, 'a b'],
    ],
  ],
  [
    'what is there at each look of a minute lingers',
    1,
    [
      [0, 'a b'],
      [30, 'a c'],
      [60, 'a d'],
    ],
  ],
  [
    'others each time are files in flight',
    0,
    [
      [0, 'a b'],
      [30, 'c d'],
      [60, 'e f'],
    ],
  ],
  [
    'one that comes back is new',
    0,
    [
      [0, 'a'],
      [20, 'a'],
      [40, ''],
      [60, 'a'],
    ],
  ],
  [
    'one that came late lingers from then on',
    1,
    [
      [0, ''],
      [40, 'a'],
      [70, 'a'],
      [100, 'a'],
    ],
  ],
  [
    'a brick that was restarted is watched from then on',
    null,
    [
      [0, 'a'],
      [40, 'a'],
      [80, 'a', 2],
    ],
  ],
  [
    'a long time without a look is not known',
    null,
    [
      [0, ''],
      [40, ''],
      [80, 'a'],
      [140, 'a'],
    ],
  ],
  [
    'a clock that was set back starts again',
    null,
    [
      [0, 'a'],
      [40, 'a'],
      [80, 'a'],
      [50, 'a'],
    ],
  ],
  [
    'a brick that is not up has none that are known',
    null,
    [
      [0, 'a', null],
      [40, 'a', null],
      [80, 'a', null],
    ],
  ],
])('%s', (_, count, looks) => {
  expect(lastOf(looks)).toBe(count);
});

test('the order of the entries does not matter', () => {
  expect(
    lastOf([
      [0, 'c 10 a 2'],
      [30, '2 b c 10'],
      [60, '10 f b c 1 2'],
    ]),
  ).toBe(3);
});

test('all entries of an index that is too large to list linger', () => {
  expect(createHealMarks()(brick, 1, { count: 10_001, marks: null }, 0)).toBe(10_001);
});

test('the age of entries is unknown for a minute after the index was too large to list', () => {
  const heals = createHealMarks();
  for (const seconds of [0, 30, 60]) heals(brick, 1, { count: 10_001, marks: null }, seconds * 1000);
  const later = [90, 120, 150].map((seconds) => heals(brick, 1, { count: 1, marks: ['a'] }, seconds * 1000));
  expect(later).toEqual([null, null, 1]);
});

test('names the lingering marks', () => {
  const heals = createHealMarks();
  heals(brick, 1, { count: 1, marks: ['b'] }, 0);
  for (const now of [30_000, 60_000]) heals(brick, 1, { count: 2, marks: ['b', 'a'] }, now);
  expect(heals.lingering(brick, ['b', 'a'])).toEqual(['b']);
});
