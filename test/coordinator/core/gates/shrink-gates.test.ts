// No subvolume leaves with files that do not fit on the others.
import { expect, test } from 'vitest';
import { closedShrinkGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';

// Of 100 GiB, the small subvolume gets 10 and the large one 90. Equal parts would give the opposite answers.
test.each([
  [30, 50, []],
  [90, 15, ['100 GiB would move, and subvolume 3 would have 5.0% free, below 8%']],
])('moved files are spread by size, with %i and %i percent free', (small, large, closed) => {
  const servers = alikeServers(1, {
    b1: { sizeGiB: 200, freePercent: 50 },
    b2: { sizeGiB: 100, freePercent: small },
    b3: { sizeGiB: 900, freePercent: large },
  });
  const bricks = ['gluster1:b1/vol1-1', 'gluster1:b2/vol1-2', 'gluster1:b3/vol1-3'];
  const state = buildState({ servers, volumes: { vol1: { kind: 'distribute', members: 1, bricks } } });
  const cluster = viewCluster(state, morning);
  const input = { cluster, volume: cluster.volumes[0]! };
  const level = { freePercent: 8, freeBytes: null };
  expect(closedShrinkGates(input, input.volume.volume.bricks.slice(0, 1), level)).toEqual(closed);
});
