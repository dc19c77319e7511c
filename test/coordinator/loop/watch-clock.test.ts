// Since when a clock is steady: the time that passes is no step, however much of it, and a step in either direction is one.
import { expect, test } from 'vitest';
import { watchClock } from '../../../coordinator/loop/term.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

test.each([
  ['a month back', -30 * dayMs],
  ['two seconds ahead', 2_000],
])('a clock that is set %s is steady since then', async (_, byMs) => {
  const clock = createManualClock();
  const steadySince = watchClock(clock);
  const began = clock.now();
  await clock.advance(dayMs);
  expect(steadySince()).toBe(began);
  clock.set(clock.now() + byMs);
  const set = clock.now();
  expect(steadySince()).toBe(set);
  await clock.advance(dayMs);
  expect(steadySince()).toBe(set);
});

test('small corrections are no step', () => {
  const clock = createManualClock();
  const steadySince = watchClock(clock);
  const began = clock.now();
  clock.set(began - 900);
  expect(steadySince()).toBe(began);
});
