// Files only move to bricks with enough inodes. Each filesystem here has a million.
import { expect, test } from 'vitest';
import { closedRebalanceGates } from '../../../../coordinator/core/gates/rebalance-gates.ts';
import { closedShrinkGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import type { GateInput } from '../../../../coordinator/core/gates/volume-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, morning, onServer, seenValue } from '../../../support/cluster-builder.ts';
import { wide } from '../../../support/removal-in-flight.ts';
import { seen } from '../health/finding-cases.ts';

/** Subvolume 2 holds 256,000 files, and subvolume 1 none. `slot` of gluster2 has that share of free inodes. */
function inputWith(slot: string, freeInodesPercent: number): GateInput {
  const disks = wide.servers.gluster2;
  const servers = {
    ...wide.servers,
    gluster2: { ...disks, [slot]: { ...disks?.[slot], freeInodesPercent } },
  };
  const change = onServer('gluster1', ({ bricks }) => ({
    bricks: seen(
      seenValue(bricks).map((brick) => ({ ...brick, held: [brick.path.includes('b2') ? 1_000 : 0] })),
    ),
  }));
  const cluster = viewCluster(buildState({ ...wide, servers }, { change }), morning);
  return { cluster, volume: cluster.volumes[0]! };
}

const tooFew = (files: RegExp) => [
  expect.stringMatching(
    `^gluster2:/bricks/b1/vol1-1 has .* free inodes, too few for about ${files.source} files`,
  ),
];

test.each([
  ['b1', 40, [], []],
  ['b1', 30, tooFew(/256,?000/), []],
  ['b1', 0, tooFew(/256,?000/), tooFew(/128,?000/)],
  ['b2', 0, [], []],
])('%s has %i percent of its inodes free', (slot, percent, ofShrink, ofRebalance) => {
  const input = inputWith(slot, percent);
  expect(closedShrinkGates(input, input.volume.volume.bricks.slice(2), {})).toEqual(ofShrink);
  expect(closedRebalanceGates(input, { declared: null, isLayoutOnly: false })).toEqual(ofRebalance);
  expect(closedRebalanceGates(input, { declared: null, isLayoutOnly: true })).toEqual([]);
});
