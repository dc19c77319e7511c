// No subvolume leaves with an attribute of the root that the others lack.
import { expect, test } from 'vitest';
import { closedShrinkGates, closedSuccessionGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { limited, unlimited, withRoots } from '../health/root-cases.ts';

test.each([
  ['the ACL', { rootAclCount: 2 }, { rootAclCount: 0 }],
  ['the quota', limited, unlimited],
])('only the subvolume without %s may be removed', (what, first, second) => {
  const cluster = viewCluster(withRoots(first, second), morning);
  const input = { cluster, volume: cluster.volumes[0]! };
  const { bricks } = input.volume.volume;
  const closed = [expect.stringMatching(`^${what} .* is missing on subvolume 2`)];
  expect(closedShrinkGates(input, bricks.slice(0, 2), {})).toEqual(closed);
  expect(closedSuccessionGates(input, bricks.slice(0, 2), null)).toEqual(closed);
  expect(closedShrinkGates(input, bricks.slice(2), {})).toEqual([]);
});
