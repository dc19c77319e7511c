// Sizes as people write and read them.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  formatBytes,
  formatExactBytes,
  formatSizes,
  parseByteCount,
  parseBytes,
  parseDiskSize,
} from '../../../shared/lib/bytes.ts';

const written = [
  [0, '0 B'],
  [1023, '1023 B'],
  [1024, '1 KiB'],
  [1536, '1.5 KiB'],
  [10 * 1024, '10 KiB'],
  [1024 ** 2 - 1, '1 MiB'],
  [1.5 * 1024 ** 3, '1.5 GiB'],
  [512 * 1024 ** 2, '512 MiB'],
  [12 * 1024 ** 4, '12 TiB'],
  [-1024, '-1 KiB'],
  [2 ** 63, '8 EiB'],
  [1024 ** 7 * 2, '2048 EiB'],
] as const;
test.each(written)('%d bytes are written "%s"', (bytes, text) => {
  expect(formatBytes(bytes)).toBe(text);
});

test('a size for a command is exact', async () => {
  expect([5 * 1024 ** 3, 1500 * 1024 ** 2, 1001].map(formatExactBytes)).toEqual(['5GiB', '1500MiB', '1001B']);
  const sizes = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
  await fc.assert(fc.property(sizes, (bytes) => parseBytes(formatExactBytes(bytes)) === bytes));
});

const read = [
  ['0', 0],
  ['4096 bytes', 4096],
  ['4096B', 4096],
  ['107374182400B', 100 * 1024 ** 3],
  ['1.5TB', 1.5 * 1024 ** 4],
  ['20Gi', 20 * 1024 ** 3],
  ['100GiB\n', 100 * 1024 ** 3],
  ['10GiB', 10 * 1024 ** 3],
  ['10 gb', 10 * 1024 ** 3],
  ['512M', 512 * 1024 ** 2],
  ['1.5T', 1.5 * 1024 ** 4],
  ['1,5T', 1.5 * 1024 ** 4],
  ['7 B', 7],
  [' 1k ', 1024],
] as const;
test.each(read)('"%s" is %d bytes', (text, bytes) => {
  expect(parseBytes(text)).toBe(bytes);
});

test.each(['50', ' 10000 ', '1.5', '0.4'])('"%s" is refused, because its unit could be any', (text) => {
  expect(() => parseBytes(text)).toThrow(`add a unit, for example ${text.trim()}GiB`);
});

test('a large number is in bytes only where the key says so', () => {
  expect(() => parseBytes('107374182400')).toThrow('add a unit, for example 107374182400B for 100 GiB');
  expect(parseByteCount('107374182400')).toBe(100 * 1024 ** 3);
  expect(() => parseByteCount('100')).toThrow('add a unit, for example 100GiB');
});

test('the size of a disk has no unit with two meanings', () => {
  for (const text of ['4TB', '4 T', '500gb']) expect(() => parseDiskSize(text)).toThrow('it is not exact');
  for (const text of ['1GiB', '1Gi', '1073741824', '1073741824 B', '1073741824 bytes'])
    expect(parseDiskSize(text)).toBe(1024 ** 3);
});

test.each(['', 'GiB', '-1G', '1e3', '1 G 2 M', '1,500G', '10 GBit', '10iB', 'NaN', '99999P', '1GiB\nx'])(
  '"%s" is no size',
  (text) => {
    expect(() => parseBytes(text)).toThrow(expect.objectContaining({ code: 'bad-input' }));
  },
);

test('a size that is too large is refused with the limit', () => {
  expect(() => parseBytes('30000TiB')).toThrow('invalid size "30000TiB": the limit is 8 PiB');
});

describe('formatBytes and parseBytes', () => {
  test('what one writes the other reads, to within what three digits can say', async () => {
    await fc.assert(
      fc.property(fc.nat({ max: 2 ** 52 }), (bytes) => {
        const again = parseBytes(formatBytes(bytes));
        expect(Math.abs(again - bytes)).toBeLessThanOrEqual(bytes * 0.06);
      }),
    );
  });
});

test.each<[number, number, [string, string]]>([
  [1024 ** 3, 2 * 1024 ** 3, ['1 GiB', '2 GiB']],
  [1024 ** 3, 1024 ** 3, ['1 GiB', '1 GiB']],
  [1024 ** 3, 1024 ** 3 + 512, ['1073741824 bytes', '1073742336 bytes']],
])('%d beside %d reads %j', (a, b, words) => {
  expect(formatSizes(a, b)).toEqual(words);
});
