// The limit of the monthly cost is compared as it is shown.
import { expect, test } from 'vitest';
import { costOf } from '../../../../coordinator/core/growth/disk-cost.ts';
import { buildState, GiB } from '../../../support/clusters/cluster-builder.ts';
import { diskSupply } from '../../../support/clusters/disk-supply.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';

test.each([
  [14, null],
  [
    13.99,
    'all disks created by Mortar would cost 14.00 EUR a month, and the limit disks.monthly_cost is 13.99 EUR',
  ],
])('200 GiB at 0.07 EUR with a limit of %d', (monthlyCost, excess) => {
  const supply = {
    ...diskSupply,
    monthlyCost,
    listed: { disks: [], price: { perGib: 0.07, currency: 'EUR' } },
  };
  const disks = ['one', 'two'].map((name) => ({ name, sizeBytes: 100 * GiB }));
  expect(costOf(buildState(cluster(12, {})), supply, disks).excess).toBe(excess);
});
