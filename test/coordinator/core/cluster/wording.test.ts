// The small change of sentences.
import { expect, test } from 'vitest';
import { inPercent, listed } from '../../../../coordinator/core/cluster/wording.ts';

test.each<[string, string, string]>([
  ['a percentage is rounded down', inPercent(19.99), '19.9%'],
  ['a whole percentage has its decimal', inPercent(20), '20.0%'],
  ['nothing is listed as nothing', listed([]), ''],
  ['one is listed alone', listed(['a']), 'a'],
  ['two are joined by and', listed(['a', 'b']), 'a and b'],
  ['three have one comma', listed(['a', 'b', 'c']), 'a, b and c'],
  ['too many are cut', listed(['a', 'b', 'c', 'd'], 3), 'a, b and 2 more'],
])('%s', (_, text, expected) => {
  expect(text).toBe(expected);
});
