// A year of a volume on unequal disks that fills at varying speed, and unevenly: new files always find room. If files may move, appends
// do too, and what a rebalance moved does not move back.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { dayMs } from '../../../../shared/lib/time.ts';
import { randomCases } from '../../../support/random/random-cases.ts';
import {
  anyWeeks,
  autoPolicy,
  liveAYear,
  movingPolicy,
  type Week,
  type Year,
} from '../balance/live-a-year.ts';

function expectSteady({ moves, refusedBytes }: Year): void {
  expect(refusedBytes).toBe(0);
  for (const [index, { day, after }] of moves.entries()) {
    const last = moves[index - 1];
    if (last === undefined) continue;
    // New subvolumes take files of all others. Else none gives away more than was written to it since the last time.
    if (after.length > last.after.length) continue;
    expect(day - last.day).toBeGreaterThanOrEqual(7);
    const returned = last.after.map((fill, at) => fill - after[at]!);
    expect(Math.max(...returned)).toBeLessThan(0.001);
  }
}

const oneIsHot: Week[] = [{ perDay: 0.1, hot: 0, extra: 1 }];

test.each<[string, Week[]]>([
  ['one subvolume fills twice as fast all year', oneIsHot],
  [
    'another one does each week',
    [0, 1, 2, 3, 4].map((hot) => ({ perDay: hot % 2 === 0 ? 0.1 : 0.02, hot, extra: 1 })),
  ],
])('no subvolume is full while others have space, and no file moves back, if %s', (_, weeks) => {
  const year = liveAYear(weeks, movingPolicy);
  expectSteady(year);
  expect(year.moves.length).toBeGreaterThan(0);
});

test('writes fail in the same year if files never move', () => {
  const { balance } = autoPolicy;
  expect(
    liveAYear(oneIsHot, { ...autoPolicy, balance: { ...balance, mode: 'off' } }).refusedBytes,
  ).toBeGreaterThan(0);
});

test('the same holds for any year', async () => {
  // A year takes a second: a failure is not shrunk.
  await fc.assert(
    fc.property(anyWeeks, (weeks) => expectSteady(liveAYear(weeks, movingPolicy))),
    { numRuns: randomCases(3), endOnFailure: true },
  );
});

test('by default, new files alone expand the volume again and again, and none moves', () => {
  const year = liveAYear([{ perDay: 0.15, hot: 0, extra: 0 }]);
  expect(year).toMatchObject({ moves: [], unwrittenBytes: 0 });
  expect(year.subvolumes).toBe(8);
});

test('by default, no append fails if each proposal is approved within a day', () => {
  expect(liveAYear(oneIsHot, autoPolicy, dayMs)).toMatchObject({ refusedBytes: 0, unwrittenBytes: 0 });
});

test('without approvals no file moves, and appends fail only days after a rebalance was proposed', () => {
  const year = liveAYear(oneIsHot, autoPolicy, Infinity);
  expect(year).toMatchObject({ moves: [], unwrittenBytes: 0 });
  expect(year.noticeDays).toBeGreaterThan(3);
});
