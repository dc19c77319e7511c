// What a brick tells clients of its filesystem, case by case as posix_statfs of GlusterFS computes it.
import { expect, test } from 'vitest';
import { brickSpace } from '../../../../../coordinator/core/cluster/space/brick-space.ts';
import { GiB } from '../../../../support/clusters/cluster-builder.ts';

const filesystem = (freeGiB: number, rootFreeGiB?: number) => ({
  sizeBytes: 100 * GiB,
  freeBytes: freeGiB * GiB,
  ...(rootFreeGiB === undefined ? {} : { rootFreeBytes: rootFreeGiB * GiB }),
});

test.each<[reserve: string | undefined, reservedGiB: number]>([
  [undefined, 1],
  ['0', 0],
  ['1', 1],
  ['30', 30],
  ['30%', 30],
  ['2.5', 2.5],
  ['99', 50],
  // From 100 on it is a size, whatever its unit.
  ['100', 100 / GiB],
  ['100%', 100 / GiB],
  ['5GB', 5],
  ['5gb', 5],
  ['512MB', 0.5],
  ['1TB', 50],
  ['10737418240', 10],
])('storage.reserve %s keeps %s GiB back of 50 free ones', (reserve, reservedGiB) => {
  const options: Record<string, string> = reserve === undefined ? {} : { 'storage.reserve': reserve };
  expect(brickSpace({ options }, filesystem(50))).toEqual({
    sizeBytes: 100 * GiB,
    freeBytes: Math.round((50 - reservedGiB) * GiB),
    heldBytes: 50 * GiB,
    reservedBytes: Math.round(reservedGiB * GiB),
  });
});

test.each(['', 'much', '-1', '10 apples', '5 GB'])(
  'with storage.reserve "%s" nothing is known',
  (reserve) => {
    expect(brickSpace({ options: { 'storage.reserve': reserve } }, filesystem(50))).toBe(null);
  },
);

test('what ext4 keeps for root counts towards the reserve', () => {
  const options = { 'storage.reserve': '3' };
  expect(brickSpace({ options }, filesystem(45, 5))).toMatchObject({
    freeBytes: 45 * GiB,
    heldBytes: 50 * GiB,
    reservedBytes: 3 * GiB,
  });
  expect(brickSpace({ options }, filesystem(49, 1))).toMatchObject({ freeBytes: 47 * GiB });
});

test('bricks of one volume on one filesystem share what is left there', () => {
  const options = { 'storage.reserve': '10' };
  expect(brickSpace({ options }, filesystem(50), 2)).toEqual({
    sizeBytes: 50 * GiB,
    freeBytes: 20 * GiB,
    heldBytes: 25 * GiB,
    reservedBytes: 5 * GiB,
  });
});
