// The rests between attempts at a Gluster that would not: longer each time, never in step with other programs, and bounded.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { afterFailure, afterRefusal } from '../../../../coordinator/core/execution/retry-and-timeout.ts';
import { untouchedStep } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { PlanId, ServerName } from '../../../../shared/model/names.ts';

const plan = 'grow-vol1-20261121t100000z' as PlanId;

function restAfter(attempts: number, orderId = `1.${plan}.2.${attempts}`): number | null {
  const outcome = { plan, stepIndex: 2, server: 'gluster1' as ServerName, beganAt: 0, endedAt: 0 };
  const transition = afterRefusal(
    { ...outcome, orderId, kind: 'busy', message: 'busy' },
    { ...untouchedStep, attempts, refusals: attempts - 1 },
    1_000_000,
  );
  return transition.kind === 'retry' ? transition.at - 1_000_000 : null;
}

describe('the rest after a refusal', () => {
  test.each([
    [1, 1000],
    [2, 2000],
    [3, 4000],
    [4, 8000],
    [5, 16_000],
    [6, 30_000],
    [11, 30_000],
  ])('number %i is %i ms, and up to half as much more', async (attempts, leastMs) => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), (orderId) => {
        const restMs = restAfter(attempts, orderId) ?? 0;
        expect(restMs).toBeGreaterThanOrEqual(leastMs);
        expect(restMs).toBeLessThanOrEqual(1.5 * leastMs);
      }),
    );
  });

  test('is the same for the same order, and not for another', () => {
    expect(restAfter(6)).toBe(restAfter(6));
    const rests = Array.from({ length: 100 }, (_, index) => restAfter(6, `1.${plan}.${index}.6`));
    expect(new Set(rests).size).toBeGreaterThan(90);
  });

  test('comes to more than the 3 min after which glusterd drops a lock that was left behind, and then to an end', () => {
    const rests = Array.from({ length: 12 }, (_, index) => restAfter(index + 1));
    expect(rests.at(-1)).toBeNull();
    expect(rests.reduce<number>((sum, rest) => sum + (rest ?? 0), 0)).toBeGreaterThan(180_000);
  });
});

test('a task that failed is started again after half a minute and up to half of that more', () => {
  const progress = { ...untouchedStep, attempts: 1, orderId: `1.${plan}.3.1` };
  const transition = afterFailure(
    { kind: 'failed', sentence: 'it failed', endedTask: 'task-1' },
    progress,
    0,
  );
  if (transition.kind !== 'retry') throw new Error('not tried again');
  expect(transition.at).toBeGreaterThan(30_000);
  expect(transition.at).toBeLessThanOrEqual(45_000);
});
