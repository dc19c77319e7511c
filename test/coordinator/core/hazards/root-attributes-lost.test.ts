// No subvolume leaves with an attribute of the root that the others lack.
import { expect, test } from 'vitest';
import { assess } from '../../../../coordinator/core/hazards/assess.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { morning } from '../../../support/clusters/cluster-builder.ts';
import { limited, unlimited, withRoots } from '../health/root-cases.ts';

test.each([
  ['the ACL', { rootAclCount: 2 }, { rootAclCount: 0 }],
  ['the quota', limited, unlimited],
])('only the subvolume without %s may be removed', (what, first, second) => {
  const state = withRoots(first, second);
  const cluster = viewCluster(state, morning);
  const volume = cluster.volumes[0]!;
  const obstaclesFrom = (at: number) =>
    assess({ state, cluster, volume, leaving: volume.volume.bricks.slice(at, at + 2) }).obstacles(['remove']);
  const closed = [expect.stringMatching(`^${what} .* is missing on subvolume 2`)];
  expect([obstaclesFrom(0), obstaclesFrom(2)]).toEqual([closed, []]);
});
