// Orders that Gluster refuses and orders that get lost have separate limits.
import { describe, expect, test } from 'vitest';
import { hourMs } from '../../../../shared/lib/time.ts';
import { directory, fixLayout, policies, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { activate, answer } from '../../../support/plans/simulated-pool.ts';

describe.each([
  ['a directory', directory],
  ['a fix-layout', fixLayout],
])('for %s', (_, step) => {
  test.each([
    ['lost', 5, 'busy', 0],
    ['lost', 5, 'busy', 6],
    ['busy', 12, 'lost', 0],
    ['busy', 12, 'lost', 4],
  ] as const)('the limit for %s orders is %i, after %s ones: %i', (fate, limit, earlierFate, earlier) => {
    const { pool } = poolAt(step);
    pool.interfere = () => 'lost';
    for (let order = 0; order < earlier + limit; order += 1) {
      expect(recordOf(pool).steps[step]).toMatchObject({ status: 'ordered', attempts: order + 1 });
      if ((order < earlier ? earlierFate : fate) === 'busy') answer(pool, 'busy');
      activate(pool, { policies });
      pool.now += hourMs;
      activate(pool, { policies });
    }
    expect(recordOf(pool).steps[step]?.status).toBe('failed');
  });
});
