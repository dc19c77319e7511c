// The small change of sentences.
import { expect, test } from 'vitest';
import { inPercent, listed } from '../../../../coordinator/core/cluster/wording.ts';
import { atTime } from '../../../../shared/lib/time.ts';
import { morning } from '../../../support/cluster-builder.ts';

test.each<[string, string, string]>([
  ['a percentage is rounded down', inPercent(19.99), '19.9%'],
  ['a whole percentage has its decimal', inPercent(20), '20.0%'],
  ['nothing is listed as nothing', listed([]), ''],
  ['one is listed alone', listed(['a']), 'a'],
  ['two are joined by and', listed(['a', 'b']), 'a and b'],
  ['three have one comma', listed(['a', 'b', 'c']), 'a, b and c'],
  ['too many are cut', listed(['a', 'b', 'c', 'd'], 3), 'a, b and 2 more'],
  ['a moment is UTC', atTime(morning), '2026-11-21 10:00:00Z'],
])('%s', (_, text, expected) => {
  expect(text).toBe(expected);
});

test.each([
  [0, '1970-01-01 00:00:00Z'],
  [Date.UTC(2026, 11, 31, 23, 59, 59, 999), '2026-12-31 23:59:59Z'],
  [Date.UTC(2028, 1, 29, 12, 0, 1), '2028-02-29 12:00:01Z'],
  [Number.MAX_SAFE_INTEGER, '9999-12-31 23:59:59Z'],
])('the time %d reads as %s', (time, text) => {
  expect(atTime(time)).toBe(text);
});
