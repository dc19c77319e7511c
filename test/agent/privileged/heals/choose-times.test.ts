// Which copies of a dispersed directory get other times.
import { expect, test } from 'vitest';
import { accessTimeIn, chooseTimes } from '../../../../agent/privileged/heals/choose-times.ts';

/** Each copy is its version and its times. The result names the changed copies by their position. */
function changes(needed: number, ...copies: [string, string | null][]): string[] {
  const timed = copies.map(([version, times], at) => ({ path: `${at}`, version, times }));
  return chooseTimes(timed, needed).map(({ path, times }) => `${path}=${times}`);
}

test('the newest copies get the latest times among them, and an outdated one keeps its own', () => {
  expect(changes(2, ['5', 'b1'], ['5', 'b2'], ['3', 'a2'])).toEqual(['0=b2']);
  expect(changes(2, ['3', 'c0'], ['5', null], ['6', 'b2'])).toEqual(['1=b2']);
  expect(changes(4, ['5', 'b'], ['5', 'b'], ['5', 'a'], ['4', 'a'], ['1', '1'], ['1', '1'])).toEqual([
    '2=b',
    '3=b',
  ]);
});

test('nothing changes if GlusterFS can heal, or the newest copy has no times', () => {
  expect(changes(2, ['5', 'b'], ['5', 'b'], ['3', 'a'])).toEqual([]);
  expect(changes(2, ['5', 'b'], ['4', 'a'], ['3', 'b'])).toEqual([]);
  expect(changes(2, ['5', null], ['4', 'a'], ['3', 'b'])).toEqual([]);
  expect(changes(2)).toEqual([]);
});

test('the access time keeps its nanoseconds', () => {
  expect(accessTimeIn(`01${'0'.repeat(80)}000000006b3b5c000000000000000007`)).toBe('1799052288.000000007');
});
