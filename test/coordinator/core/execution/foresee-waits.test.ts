// What a proposal would wait for is what holds the same plan once it runs.
import { expect, test } from 'vitest';
import { foreseeWaits } from '../../../../coordinator/core/execution/foresee-waits.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanId } from '../../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import { buildState, morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import { removalApproved, wide } from '../../../support/plans/removal-in-flight.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const { plan } = recordOf(removalApproved());
const other = {
  ...proposePlan({ ...plan, id: 'earlier' as PlanId, goal: { kind: 'form-pool', servers: [] } }),
  status: 'running',
  startedAt: morning,
} as const;

test.each<[string, StateSpec, RegExp]>([
  ['nothing', {}, /^$/],
  [
    'a freeze',
    { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } },
    /^step \d will be on hold: .*frozen/,
  ],
  [
    'heals',
    bricksOn('gluster2', { pendingHeals: 500, lingeringHeals: 500 }),
    /^step \d will be waiting: .*heal/,
  ],
  ['another plan', { rest: { plans: new Map([[other.plan.id, other]]) } }, /^it will be waiting for earlier/],
])('%s', (_, spec, wait) => {
  const state = buildState(wide, spec);
  expect(foreseeWaits(state, viewCluster(state, morning), proposePlan(plan)).join()).toMatch(wait);
});
