// Durations as people write and read them.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatDuration, parseDuration } from '../../../shared/lib/duration.ts';

const [second, minute, hour, day] = [1000, 60_000, 3_600_000, 86_400_000];

const written = [
  [0, '0ms'],
  [450.4, '450ms'],
  [999.6, '1s'],
  [4200, '4.2s'],
  [9_949, '9.9s'],
  [9_950, '10s'],
  [59_700, '1m'],
  [3 * minute + 20 * second, '3m 20s'],
  [hour, '1h'],
  [hour - 1, '1h'],
  [2 * hour + 5 * minute + 29 * second, '2h 5m'],
  [day - 1, '1d'],
  [3 * day + 4 * hour, '3d 4h'],
  [400 * day, '400d'],
  [-90 * second, '-1m 30s'],
] as const;
test.each(written)('%d ms are written "%s"', (ms, text) => {
  expect(formatDuration(ms)).toBe(text);
});

const read = [
  ['90s', 90 * second],
  ['1,5h', 90 * minute],
  ['1h 30m', hour + 30 * minute],
  ['2 d', 2 * day],
  ['500ms', 500],
  ['1.5h', 90 * minute],
  ['1m30s', minute + 30 * second],
  [' 5 m ', 5 * minute],
  ['5 min', 5 * minute],
  ['1D', day],
  ['2 weeks', 14 * day],
  ['52w', 364 * day],
  ['1y', 365 * day],
  ['1 hour 30 minutes', 90 * minute],
  ['5m\r\n', 5 * minute],
] as const;
test.each(read)('"%s" is %d ms', (text, ms) => {
  expect(parseDuration(text)).toBe(ms);
});

test.each([
  '',
  ' ',
  '90',
  '5M',
  '1 month',
  '-1h',
  '1h x',
  'x 1h',
  '1h,30m',
  '1,440m',
  '1e9d',
  '999999999999999d',
])('"%s" is no duration', (text) => {
  expect(() => parseDuration(text)).toThrow(expect.objectContaining({ code: 'bad-input' }));
});

test('what one writes the other reads, to within the smaller unit', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 1000 * day }), (ms) => {
      expect(Math.abs(parseDuration(formatDuration(ms)) - ms)).toBeLessThanOrEqual(Math.max(0.5, ms * 0.05));
    }),
  );
});
