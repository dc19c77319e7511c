// What the declaration adds to what a server's own file offers: nothing of which the file speaks itself.
import { expect, test } from 'vitest';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { mostSlots, withDeclared } from '../../../../shared/model/report/offered-slot.ts';

const slot = (path: string, mountPoint = path) => ({
  path: path as AbsolutePath,
  mountPoint: mountPoint as AbsolutePath,
});

test.each([
  ['nothing of its own', [], ['/b/1', '/b/2']],
  ['another slot', [slot('/b/3')], ['/b/3', '/b/1', '/b/2']],
  ['the same slot', [slot('/b/1')], ['/b/1', '/b/2']],
  ['a directory on the same mount', [slot('/b/2/here', '/b/2')], ['/b/2/here', '/b/1']],
])('a server with %s', (_, own, expected) => {
  expect(withDeclared(own, [slot('/b/1'), slot('/b/2')]).map(({ path }) => path)).toEqual(expected);
});

test('of more slots than a report holds the server’s own come first', () => {
  const own = Array.from({ length: mostSlots - 1 }, (_, at) => slot(`/own/${at}`));
  const offered = withDeclared(own, [slot('/b/1'), slot('/b/2')]);
  expect([offered.length, offered.at(-1)?.path]).toEqual([mostSlots, '/b/1']);
});

test.each([
  ['/srv', 1],
  ['/srv/bricks/d1', 1],
  ['/srv/other', 2],
])('a root slot and the disk %s from different files make %i slots', (path, count) => {
  const root = { ...slot('/srv/bricks', '/'), keepFreePercent: 10 };
  for (const merged of [withDeclared([root], [slot(path)]), withDeclared([slot(path)], [root])]) {
    expect(merged).toHaveLength(count);
    expect(merged).toContainEqual(slot(path));
  }
});
