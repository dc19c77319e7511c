// An activation lists only the slots that the record of a plan keeps, because listing all of them for each plan takes quadratic time.
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { planGrowth } from '../../../../coordinator/core/growth/plan-growth.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { placeDescribed } from '../../../../coordinator/core/what-if/place-described.ts';
import { createPool } from '../../../../coordinator/core/what-if/synthetic-pool.ts';
import { stateOf } from '../../../../coordinator/core/what-if/synthetic-state.ts';
import { defaultPolicy as policy } from '../../../../shared/model/policy/policy.ts';
import { cluster, monday, servers, volume } from './describe.ts';

test.each([6, 15, 60])('with %d servers, its plan has the same record as one that lists all', (count) => {
  const films = volume('films', { sizeBytes: null, subvolumes: 6, used: { percent: 85 } });
  const disks = Array.from({ length: 7 }, () => 10);
  const pool = createPool(cluster({ servers: servers(count, disks, ['a', 'b', 'c']), volumes: [films] }));
  placeDescribed(pool, [films], monday);
  const state = stateOf(pool, monday);
  const view = viewCluster(state, monday);
  const [full] = view.volumes;
  assert(full?.space != null);
  const wanted = { state, cluster: view, volume: full, policy, before: full.space, trigger: 'it is full' };
  const all = planGrowth({ ...wanted, isExplained: true });
  const few = planGrowth({ ...wanted, isExplained: false });
  assert(all.kind === 'planned' && few.kind === 'planned');
  expect(all.plan.candidates).toHaveLength(7 * count);
  expect(few.plan).toEqual(proposePlan(all.plan).plan);
});
