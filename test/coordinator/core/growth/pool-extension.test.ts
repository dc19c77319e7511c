// The extension of a thin pool of 100 GiB that is 85% full, in volume groups with little room.

import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { Outcome } from '../../../../shared/model/plan/order.ts';
import { autoPolicy, buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { type PoolSpec, withThinPools } from '../../../support/clusters/thin-pools.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { previewRepair } from '../../../support/plans/repairs.ts';

const MiB = 1024 ** 2;
const policies = { vol1: { ...autoPolicy, thinPools: { allow: ['vg/pool'], maxSizeBytes: null } } };
const mirror = { images: 2, stripes: 1 };

function stateWith(disksGiB: number[], pool: Partial<PoolSpec> = {}) {
  const freeByDisk = disksGiB.map((size) => size * GiB);
  const group = { freeBytes: freeByDisk.reduce((a, b) => a + b), extentBytes: 4 * MiB, freeByDisk };
  return withThinPools(buildState(cluster(60), { policies: { vol1: { mode: 'off' } } }), {
    sizeGiB: 100,
    freeGiB: 15,
    group,
    ...pool,
  });
}

const repair = (...given: Parameters<typeof stateWith>) =>
  previewRepair(stateWith(...given), 'thin-pool-low', 'gluster1:vg/pool');

test.each<[string, number[], Partial<PoolSpec>, number]>([
  ['no RAID', [30, 30], {}, 50 * GiB],
  ['a mirror', [30, 30], { dataRaid: mirror }, 30 * GiB - 200 * MiB],
  [
    'a mirror with mirrored metadata',
    [30, 30],
    { dataRaid: mirror, metadataRaid: mirror },
    30 * GiB - 300 * MiB,
  ],
  ['a mirror on uneven disks', [50, 10], { dataRaid: mirror }, 10 * GiB - 200 * MiB],
  ['a mirror with room', [60, 60], { dataRaid: mirror }, 50 * GiB],
  ['RAID 5', [20, 20, 20], { dataRaid: { images: 3, stripes: 2 } }, 40 * GiB - 400 * MiB],
  ['RAID 5, in whole stripes', [99, 99, 99, 99], { dataRaid: { images: 4, stripes: 3 } }, 50 * GiB + 4 * MiB],
])('a pool on %s gets what fits', (_, disks, pool, gain) => {
  const { plan, decision } = repair(disks, pool);
  expect(plan?.steps, decision.sentence).toMatchObject([{ dataBytes: 100 * GiB + gain }]);
});

test('one new disk does not help a mirror, and the finding says so', () => {
  const { findings } = reconcile(stateWith([500, 0], { dataRaid: mirror }), morning);
  expect(findings.find(({ code }) => code === 'thin-pool-low')?.sentence).toContain(
    'its RAID needs free space on 2 disks of the volume group vg',
  );
});

test.each([
  ['failed', [100, 100, 50, 25]],
  ['unknown', [100, 100, 100, 100]],
] as const)('after the outcome "%s", the gains are %j GiB', (kind, gains) => {
  const message = 'Insufficient suitable allocatable extents for logical volume pool_tdata';
  const pool = { sizeGiB: 200, freeGiB: 19, groupFreeGiB: 100 + 200 / 1024 };
  let chores: NonNullable<State['chores']> = new Map();
  const ordered = gains.map((_, turn) => {
    const now = morning + turn * 61_000;
    const state = withThinPools(buildState(cluster(60), { policies, now, rest: { chores } }), pool);
    const result = reconcile(state, now);
    const failed = [...(result.chores ?? [])].map(([subject, chore]) => {
      const outcome: Outcome = {
        ...chore.order,
        orderId: chore.order.id,
        kind,
        message,
        beganAt: now,
        endedAt: now,
      };
      return [subject, { ...chore, outcome }] as const;
    });
    chores = new Map(failed);
    const step = result.ordersToSend.map(({ step }) => step).find((step) => step.kind === 'extend-thin-pool');
    return (step?.dataBytes ?? 0) / GiB - 200;
  });
  expect(ordered).toEqual(gains);
});
