// How long a suspicion lasts: shorter for each who confirms it, longer for an agent that is slow itself.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createLocalHealth, mostSlowness } from '../../../agent/mesh/local-health.ts';
import {
  failuresNeeded,
  isOver,
  leastSuspicionMs,
  mostSuspicionMs,
  suspect,
  suspicionMs,
  testify,
} from '../../../agent/mesh/suspicion.ts';
import { named } from './rosters.ts';

test.each([
  [0, 3, 10_000],
  [1, 3, 6_250],
  [2, 3, 4_056],
  [3, 3, 2_500],
  [9, 3, 2_500],
  [0, 0, 2_500],
  [0, 1, 10_000],
  [1, 1, 2_500],
])('confirmed by %i of %i that were asked, it lasts %i ms', (confirmations, expected, ms) => {
  expect(Math.round(suspicionMs(confirmations, expected))).toBe(ms);
});

test('each confirmation shortens it, within its limits', async () => {
  await fc.assert(
    fc.property(fc.nat(20), fc.nat(10), (confirmations, expected) => {
      const ms = suspicionMs(confirmations, expected);
      expect(ms).toBeGreaterThanOrEqual(leastSuspicionMs);
      expect(ms).toBeLessThanOrEqual(mostSuspicionMs);
      expect(suspicionMs(confirmations + 1, expected)).toBeLessThanOrEqual(ms);
    }),
  );
});

describe('a suspicion', () => {
  function suspicion(confirmed: number, reached: number, failures: number) {
    const made = suspect(1_000);
    made.failures = failures;
    for (let index = 0; index < confirmed + reached; index += 1) {
      made.asked.add(named(index));
      testify(made, named(index), index >= confirmed);
    }
    return made;
  }

  test.each([
    ['three confirm it', suspicion(3, 0, 2), 0, 2_500],
    ['three confirm it to a slow agent', suspicion(3, 0, 4), 2, 7_500],
    ['others reach the server', suspicion(0, 2, 2), 0, 0],
    ['one confirms it and one reaches the server', suspicion(1, 1, 2), 0, 0],
  ])('is over in time when %s', (_, made, slowness, afterMs) => {
    expect(isOver(made, 1_000 + afterMs, slowness, made.failures)).toBe(true);
    if (afterMs > 0) expect(isOver(made, 999 + afterMs, slowness, made.failures)).toBe(false);
  });

  test('is never over before the failures that are needed, whatever others say', () => {
    expect(isOver(suspicion(0, 2, 4), 1_000_000, 0, 5)).toBe(false);
    expect(isOver(suspicion(0, 2, 5), 1_000_000, 0, 5)).toBe(true);
  });

  test.each<[string, [number, number, number], number]>([
    ['one suspect', [1, 0, 1], 5],
    ['one suspect of a slow agent', [1, 2, 1], 7],
    ['one suspect where much is lost', [1, 1, 9], 9],
    ['many at once', [8, 0, 1], 2],
    ['many at once where much is lost', [20, 4, 9], 9],
  ])('of %s', (_, [suspects, slowness, beyondChance], needed) => {
    expect(failuresNeeded(suspects, slowness, beyondChance)).toBe(needed);
  });

  test('takes the last word of a witness that reached the server after all', () => {
    const made = suspicion(2, 0, 2);
    testify(made, named(0), true);
    expect([made.confirmed.size, made.reached.size]).toEqual([1, 1]);
  });
});

test('an agent that fails stretches its times up to five times, and three answers in a row make one of them good', () => {
  const health = createLocalHealth();
  expect(health.stretch(100)).toBe(100);
  for (let failure = 0; failure < 10; failure += 1) health.failed();
  expect([health.slowness(), health.stretch(100)]).toEqual([mostSlowness, 500]);
  health.succeeded();
  health.succeeded();
  health.failed();
  health.succeeded();
  health.succeeded();
  expect(health.slowness()).toBe(4);
  health.succeeded();
  expect(health.slowness()).toBe(3);
  for (let answer = 0; answer < 30; answer += 1) health.succeeded();
  expect(health.slowness()).toBe(0);
});
