// Lists that are derived from other lists: only changed items are read, and the result is always that of reading all of them.
import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import {
  collectChanged,
  keepSet,
  searchChanged,
} from '../../../../coordinator/core/cluster/collect-changed.ts';

interface Item {
  readonly size: number;
}

const [one, two, three] = [{ size: 1 }, { size: 2 }, { size: 3 }];
const sizeAbove = ({ size }: Item, limit: number) => (size > limit ? size : null);

test('reads only the items that have changed', () => {
  const pick = vi.fn(sizeAbove);
  const collect = collectChanged(pick);
  expect(collect([one, two], 0)).toEqual([1, 2]);
  pick.mockClear();
  expect(collect([one, three], 0)).toEqual([1, 3]);
  expect(pick.mock.calls).toEqual([[three, 0]]);
});

test('returns the same list while the results are the same, and never changes a list that it has returned', () => {
  const collect = collectChanged(sizeAbove);
  const first = collect([one, two], 1);
  expect(collect([one, { size: 2 }], 1)).toBe(first);
  expect(collect([two], 0)).toBe(first);
  expect(collect([three], 0)).toEqual([3]);
  expect(first).toEqual([2]);
});

test('gives the result of reading everything, whatever was asked before', () => {
  const calls = fc.array(
    fc.tuple(fc.array(fc.constantFrom(one, two, three), { maxLength: 3 }), fc.integer({ min: 0, max: 1 })),
  );
  const search = ({ size }: Item, limit: number) => [0, 1, 2].slice(limit, size);
  fc.assert(
    fc.property(calls, (all) => {
      const [collect, searchAll] = [collectChanged(sizeAbove), searchChanged(search)];
      for (const [items, limit] of all) {
        expect(collect(items, limit)).toEqual(items.flatMap((item) => sizeAbove(item, limit) ?? []));
        expect(searchAll(items, limit)).toEqual(items.flatMap((item) => search(item, limit)));
      }
    }),
  );
});

test('keeps a set until its items change', () => {
  const setOf = keepSet<number>();
  const first = setOf([1, 2]);
  expect(setOf(new Set([1, 2]))).toBe(first);
  expect(setOf([1, 3])).toEqual(new Set([1, 3]));
});
