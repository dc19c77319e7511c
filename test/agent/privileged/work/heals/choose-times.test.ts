// Which copies of a dispersed directory get other times.
import { expect, test } from 'vitest';
import { chooseTimes } from '../../../../../agent/privileged/work/heals/choose-times.ts';

const head = '01'.padEnd(18, '0');

/** Each copy is its version, and one digit for each of its three times. The result names the changed copies by their position. */
function changes(needed: number, ...copies: [string, string | null][]): string[] {
  const timed = copies.map(([version, digits], at) => ({
    path: `${at}`,
    version,
    times: digits && head + [...digits].map((digit) => digit.padStart(32, '0')).join(''),
  }));
  return chooseTimes(timed, needed).map(({ path, times }) => `${path}=${times.slice(2).replaceAll('0', '')}`);
}

test('the newest copies get the latest of each time, and an outdated one keeps its own', () => {
  expect(changes(2, ['5', '551'], ['5', '552'], ['3', '339'])).toEqual(['0=552']);
  expect(changes(2, ['3', '999'], ['5', null], ['6', '552'])).toEqual(['1=552']);
  expect(changes(2, ['6', '611'], ['5', '551'], ['3', '331'])).toEqual(['0=651', '1=651']);
  const [current, old]: [string, string][] = [
    ['5', '551'],
    ['1', '111'],
  ];
  expect(changes(4, old!, current!, current!, ['5', '541'], ['4', '441'], old!)).toEqual(['3=551', '4=551']);
});

test('nothing changes if GlusterFS can heal, or too few copies exist', () => {
  expect(changes(2, ['5', '551'], ['5', '551'], ['3', '331'])).toEqual([]);
  expect(changes(2, ['5', '551'], ['4', '441'], ['3', '551'])).toEqual([]);
  expect(changes(2, ['5', null], ['4', null], ['3', '331'])).toEqual([]);
  expect(changes(2, ['5', '551'])).toEqual([]);
});
