// A value is made once for each key, even if it is undefined, and again for another key that looks the same.
import { expect, test } from 'vitest';
import { memoize } from '../../../shared/lib/memoize.ts';

test('each key is asked about once', () => {
  const asked: object[] = [];
  const find = memoize((key: { name?: string }) => {
    asked.push(key);
    return key.name;
  });
  const [one, alike, none] = [{ name: 'a' }, { name: 'a' }, {}];
  expect([one, one, alike, none, none].map((key) => find(key))).toEqual([
    'a',
    'a',
    'a',
    undefined,
    undefined,
  ]);
  expect(asked).toEqual([one, alike, none]);
});

test('what was made with the same things beside the key is kept, and only the last of it', () => {
  const asked: number[] = [];
  const find = memoize((key: { name: string }, count: number) => {
    asked.push(count);
    return `${key.name}${count}`;
  });
  const one = { name: 'a' };
  expect([1, 1, 2, 1].map((count) => find(one, count))).toEqual(['a1', 'a1', 'a2', 'a1']);
  expect(asked).toEqual([1, 2, 1]);
});

test('a copy is another key, and shows nothing of what was remembered', () => {
  const find = memoize((key: { name: string }) => `${key.name}!`);
  const one = { name: 'a' };
  expect(find(one)).toBe('a!');
  const copy = { ...one, name: 'b' };
  expect(find(copy)).toBe('b!');
  expect([Reflect.ownKeys(one), JSON.stringify(copy)]).toEqual([['name'], '{"name":"b"}']);
});
