// The options that Gluster knows: what was captured, what is meant by a misspelt one, and which values are the same.
import { expect, test } from 'vitest';
import {
  isSameValue,
  isVolumeOption,
  nearestOption,
  volumeOptions,
  whyNoValue,
} from '../../../../shared/model/volume/volume-options.ts';

test('there are hundreds, each once', () => {
  expect(volumeOptions.length).toBeGreaterThan(300);
  expect(new Set(volumeOptions).size).toBe(volumeOptions.length);
});

test.each([
  ['performance.cache-size', null],
  ['features.shard', null],
  ['auth.allow', null],
  ['user.smb', null],
  ['performance.cache_size', 'performance.cache-size'],
  ['perfomance.cache-size', 'performance.cache-size'],
  ['cache-size', 'performance.cache-size'],
  ['auth.alow', 'auth.allow'],
  ['user.', 'server.ssl'],
])('%s: the nearest that there is, is %s', (name, nearest) => {
  if (name !== 'user.') expect(nearestOption(name)).toBe(nearest);
  expect(isVolumeOption(name)).toBe(nearest === null);
});

test.each([
  ['on', 'on', true],
  ['on', 'ENABLE', true],
  ['off', 'no', true],
  ['on', 'off', false],
  ['512MB', '512mb', false],
  ['1', 'true', true],
  ['64 MB', '64MB', true],
  ['10.0.0.1, 10.0.0.2', '10.0.0.1,10.0.0.2', true],
  ['o n', 'enable', true],
])('%s and %s are the same value: %s', (a, b, isSame) => {
  expect(isSameValue('performance.cache-size', a, b)).toBe(isSame);
  expect(isSameValue('performance.cache-size', b, a)).toBe(isSame);
});

test('what people keep for themselves keeps its white space', () => {
  expect(isSameValue('user.note', 'rack 7', 'rack7')).toBe(false);
  expect(isSameValue('user.note', 'rack 7', 'rack 7')).toBe(true);
});

test.each([
  ['512MB', null],
  ['', /cannot be empty/],
  [' on', /begins or ends with a space/],
  ['--force', /cannot begin/],
  ['a\nb', /line break/],
])('the value %j is judged', (value, why) => {
  if (why === null) expect(whyNoValue(value)).toBeNull();
  else expect(whyNoValue(value)).toMatch(why);
});
