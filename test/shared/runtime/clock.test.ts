// Work with a time limit leaves no timer behind, however it ends.
import { expect, test } from 'vitest';
import { withinLimit } from '../../../shared/runtime/clock.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const tooLate = () => new Error('too late');

test('work that ends in time returns its result', async () => {
  const clock = createManualClock();
  expect(await withinLimit(clock, 1_000, async () => 'seen', tooLate)).toBe('seen');
  expect(clock.pending()).toBe(0);
});

test('work that throws synchronously fails with its error', async () => {
  const clock = createManualClock();
  const work = () => {
    throw new Error('EIO');
  };
  await expect(withinLimit(clock, 1_000, work, tooLate)).rejects.toThrow('EIO');
  expect(clock.pending()).toBe(0);
});
