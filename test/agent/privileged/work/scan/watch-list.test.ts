// A suspect is believed at the second look that finds the same, and forgotten at one that does not.
import { expect, test } from 'vitest';
import {
  addSuspects,
  dueForLook,
  lookedAgain,
  type Suspect,
  summarize,
  type Watched,
} from '../../../../../agent/privileged/work/scan/watch-list.ts';
import { mostExamples, mostWatched } from '../../../../../shared/model/report/brick-walk.ts';
import type { TamperKind } from '../../../../../shared/model/report/damaged-files.ts';

const found = (path: string, kind: TamperKind, over: Partial<Suspect> = {}) => ({
  path,
  kind,
  inode: 7,
  modifiedAt: 5,
  ...over,
});
const suspects = (...paths: string[]): Watched[] =>
  addSuspects(
    [],
    paths.map((path) => found(path, 'foreign')),
    1_000,
  ).watched;

test('nothing is told after the first look, and the same after the second', () => {
  const watched = suspects('a');
  expect(summarize(watched).tampered).toEqual([]);
  expect(dueForLook(watched, 600, 1_599)).toEqual([]);
  expect(dueForLook(watched, 600, 1_600)).toHaveLength(1);
  const again = lookedAgain(watched, new Map([['a', found('a', 'foreign')]]), 1_600);
  expect(summarize(again).tampered).toEqual([{ kind: 'foreign', count: 1, examples: ['a'] }]);
  expect(lookedAgain(again, new Map([['a', null]]), 2_200)).toEqual([]);
});

test.each<[string, TamperKind, TamperKind, Partial<Suspect>, boolean]>([
  ['another file by now', 'foreign', 'foreign', { inode: 8 }, false],
  ['another sign by now', 'foreign', 'removed', {}, false],
  ['a foreign file that is still being written', 'foreign', 'foreign', { modifiedAt: 6 }, true],
  ['a file that is still being healed', 'changed', 'changed', { modifiedAt: 6 }, false],
  ['a changed file that rests', 'changed', 'changed', {}, true],
])('%s', (_, first, second, over, isBelieved) => {
  const { watched } = addSuspects([], [found('a', first)], 1_000);
  const [again] = lookedAgain(watched, new Map([['a', found('a', second, over)]]), 2_000);
  expect(again).toMatchObject({ kind: second, isBelieved, lookedAt: 2_000 });
});

test('a clock that was set back does not put a look off', () => {
  expect(dueForLook(suspects('a'), 600, 10)).toHaveLength(1);
});

test('as many are kept as there is room for, and that there were more is told', () => {
  const paths = Array.from({ length: mostWatched }, (_, number) => `f${number}`);
  const watched = suspects(...paths);
  expect(addSuspects(watched, [found('f1', 'foreign')], 1)).toEqual({ watched, wasFull: false });
  expect(addSuspects(watched, [found('more', 'foreign')], 1)).toEqual({ watched, wasFull: true });
  const all = lookedAgain(watched, new Map(paths.map((path) => [path, found(path, 'foreign')])), 2_000);
  const [told] = summarize(all).tampered;
  expect(told?.count).toBe(mostWatched);
  expect(told?.examples).toEqual([...paths].sort().slice(0, mostExamples));
});

test('very long paths fill the list sooner', () => {
  const long = Array.from({ length: 100 }, (_, number) => found(`${number}`.padEnd(100_000, 'n'), 'foreign'));
  const { watched, wasFull } = addSuspects([], [...long, found('short', 'foreign')], 1);
  expect([watched.length, watched.at(-1)?.path.slice(0, 9), wasFull]).toEqual([21, 'short', true]);
});

test('confirmed entries are listed for a repair, and checked each minute', () => {
  const suspect = {
    path: 'a',
    kind: 'foreign',
    inode: 1,
    modifiedAt: 0,
    lookedAt: 0,
    isBelieved: false,
  } as const;
  const confirmed = { ...suspect, path: 'b\\012', isBelieved: true };
  expect(summarize([suspect, confirmed, { ...confirmed, path: 'a'.repeat(20_000) }]).damaged).toEqual([
    { sign: 'foreign', path: 'b\\012' },
  ]);
  expect(dueForLook([suspect, confirmed], 600_000, 60_000)).toEqual([confirmed]);
});
