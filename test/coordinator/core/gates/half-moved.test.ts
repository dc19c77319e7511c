// A volume with half-moved files still grows, but none of its files move.
import { expect, test } from 'vitest';
import { onServer } from '../../../support/cluster-builder.ts';
import { fillingCluster, policies } from '../../../support/plan-in-flight.ts';
import { bricks } from '../../../support/section-changes.ts';
import { createPool, runToEnd } from '../../../support/simulated-pool.ts';

test('an expansion only fixes the layout', () => {
  const halfMoved = { count: 1, examples: ['a'] };
  const walk = { passedFrom: 0, entries: 9, tampered: [], hasMore: false, halfMoved };
  const { plan, status } = runToEnd(createPool(fillingCluster), {
    policies: { vol1: { ...policies.vol1, rebalance: 'data' } },
    change: onServer('gluster2', bricks({ walk })),
  });
  expect([plan.steps.at(-1)?.kind, status]).toEqual(['fix-layout', 'done']);
  expect(plan.reasons.join('\n')).toMatch(/only the layout is fixed: .* 1 half-moved file, such as a/);
});
