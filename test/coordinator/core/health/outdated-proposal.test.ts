// A proposal can wait for longer than its slots stay usable.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { Preview } from '../../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { buildState, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/decided-growth.ts';

function sharded(sparePercent: number, spec: StateSpec = {}) {
  const { servers, volumes } = uneven(8, 12, { freePercent: sparePercent });
  const vol1 = { ...volumes.vol1!, options: { 'features.shard': 'on' } };
  return buildState({ servers, volumes: { vol1 } }, spec);
}

test('a proposal that cannot be approved does not hide the remedy of low space', () => {
  const { plan } = previewRequest(
    sharded(99),
    { kind: 'grow', volume: 'vol1' as VolumeName },
    morning,
  ) as Preview;
  const rest = { plans: new Map([[plan!.id, proposePlan(plan!, 'operator')]]) };
  const remedyWith = (sparePercent: number) =>
    reconcile(sharded(sparePercent, { rest }), morning).findings.find(
      ({ code }) => code === 'volume-low-on-space',
    )?.remedy;
  expect(remedyWith(99)).toMatch(/approve/i);
  expect(remedyWith(5)).toMatch(/^Fix the problem that blocks the expansion/);
});
