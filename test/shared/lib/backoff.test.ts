// Pauses that double.
import { expect, test } from 'vitest';
import { backoffMs } from '../../../shared/lib/backoff.ts';

test('the pause doubles up to its limit, and stays there', () => {
  expect([-1, 0, 1, 2, 3, 5_000].map((repeats) => backoffMs(repeats, 10, 50))).toEqual([
    10, 10, 20, 40, 50, 50,
  ]);
});
