// Every entry of a brick is come by once, in steps of any size, even if the walk pauses after each; real directories
// are read by read-window, which start-walker's test does.
import { describe, expect, test } from 'vitest';
import {
  isLinkPath,
  mostDepth,
  placeOf,
  type ReadWindow,
  walkTree,
  windowNames,
} from '../../../../../agent/privileged/work/scan/walk-tree.ts';

type Tree = { [name: string]: Tree | null };

function readerOf(tree: Tree): ReadWindow {
  return async (directory, from, count) => {
    let at: Tree | null | undefined = tree;
    for (const name of directory === '' ? [] : directory.split('/')) at = at?.[name];
    return Object.entries(at ?? {})
      .slice(from, from + count)
      .map(([name, below]) => ({ name, isDirectory: below !== null }));
  };
}

const many = (count: number): Tree =>
  Object.fromEntries(Array.from({ length: count }, (_, number) => [`f${number}`, null]));
const tree: Tree = {
  a: { b: { c: null, d: {} }, e: null },
  big: many(2 * windowNames),
  '.glusterfs': { '0f': { a0: { link: null } }, indices: { xattrop: { x: null } }, health_check: null },
  '.trashcan': { t: null },
  z: null,
};
const expected = [
  ...['a', 'a/b', 'a/b/c', 'a/b/d', 'a/e', 'big', 'z', '.glusterfs/0f/a0/link'],
  ...Object.keys(many(2 * windowNames)).map((name) => `big/${name}`),
].sort();

async function walkAll(count: number, isPutDown: boolean): Promise<string[]> {
  const seen: string[] = [];
  let walk = await walkTree(readerOf(tree), null);
  for (let turns = 0; turns < 100_000; turns += 1) {
    const paths = await walk.next(count);
    if (paths === null) return seen;
    expect(paths.length).toBeLessThanOrEqual(count);
    seen.push(...paths);
    if (isPutDown) walk = await walkTree(readerOf(tree), walk.cursor());
  }
  throw new Error('it never ended');
}

test.each([1, 7, 128, 100_000])('in steps of %i', async (count) => {
  expect((await walkAll(count, false)).sort()).toEqual(expected);
});

test.each([7, 128, 5_000])('resumed after every %i entries, it misses and repeats nothing', async (count) => {
  expect((await walkAll(count, true)).sort()).toEqual(expected);
});

test('a directory that is gone when the walk is taken up again costs only what was in it', async () => {
  const walk = await walkTree(readerOf({ x: {}, y: { f: null } }), [
    { directory: '', from: 0, taken: 0, entered: 0 },
    { directory: 'gone', from: 0, taken: 0, entered: 0 },
  ]);
  const seen = [...((await walk.next(100)) ?? [])];
  expect(seen).toEqual(['y/f']);
  expect(await walk.next(100)).toBeNull();
});

test('a tree that is deeper than the limit ends anyway', async () => {
  const walk = await walkTree(async () => [{ name: 'd', isDirectory: true }], null);
  const seen: string[] = [];
  for (let paths = await walk.next(50); paths !== null; paths = await walk.next(50)) seen.push(...paths);
  expect(seen).toHaveLength(mostDepth);
});

describe('what of a brick is walked', () => {
  test.each([
    ['', 'films', 'entry'],
    ['', '.shard', 'entry'],
    ['', '.glusterfs', 'passage'],
    ['', '.trashcan', 'ignored'],
    ['', 'lost+found', 'ignored'],
    ['', '.glusterfs-anonymous-inode-4a401fb8-5b83-4047-a450-ac29f3fd358c', 'ignored'],
    ['films', '.glusterfs', 'entry'],
    ['films', '.trashcan', 'entry'],
    ['.glusterfs', '0f', 'passage'],
    ['.glusterfs', 'indices', 'ignored'],
    ['.glusterfs', 'health_check', 'ignored'],
    ['.glusterfs/0f', 'a0', 'passage'],
    ['.glusterfs/0f/a0', '0fa01b1c-1234-4000-8000-000000000001', 'link'],
    ['.glusterfs/0f/a0/x', 'y', 'ignored'],
  ])('%s/%s: %s', (directory, name, place) => {
    expect(placeOf(directory, name)).toBe(place);
  });

  test('a link is known by its path, a file of that name further down is none', () => {
    expect(isLinkPath('.glusterfs/0f/a0/0fa01b1c')).toBe(true);
    expect(isLinkPath('films/.glusterfs/0f')).toBe(false);
  });
});
