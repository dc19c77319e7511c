// A field that is saved as it is shown changes nothing.
import { expect, test } from 'vitest';
import { exactSetting } from '../../../../coordinator/dashboard/client/exact-values.ts';
import { readSetting } from '../../../../shared/model/policy/policy-change.ts';

test.each([
  ['limits.maxSizeBytes', 11_166_914_970, '10.4 GiB'],
  ['limits.maxSizeBytes', 1025 * 1024 ** 3, '1025 GiB'],
  ['limits.maxSizeBytes', 10 ** 12 + 1, '1000000000001 B'],
  ['scrub.bytesPerSecond', 16 * 1024 ** 2, '16 MiB'],
  ['holdSeconds', 5_400, '1h 30m'],
  ['cooldownSeconds', 3_601, '3601s'],
  ['limits.maxBricks', 1_024, '1024'],
])('%s of %i is %s', (key, value, text) => {
  expect(exactSetting(key, String(value))).toBe(text);
  expect(readSetting(key, text)).toBe(value);
});
