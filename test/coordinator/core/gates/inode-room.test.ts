// Files only move to bricks with enough inodes. Each filesystem here has a million.
import { expect, test } from 'vitest';
import { closedRebalanceGates } from '../../../../coordinator/core/gates/rebalance-gates.ts';
import { closedShrinkGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { activate, createPool } from '../../../support/plans/simulated-pool.ts';
import { seen } from '../health/finding-cases.ts';

/** Subvolume 2 holds 768,000 files, and subvolume 1 none. */
const change = onServer('gluster1', ({ bricks }) => ({
  bricks: seen(
    seenValue(bricks).map((brick) => ({ ...brick, held: [brick.path.includes('b2') ? 3_000 : 0] })),
  ),
}));

function clusterWith(freeInodesPercent: number, freeOfSecond: number, freeOfFirst = 90): ClusterSpec {
  const disks = {
    b1: { freePercent: freeOfFirst, freeInodesPercent },
    b2: { freePercent: freeOfSecond },
    b3: {},
  };
  return { ...wide, servers: alikeServers(2, disks) };
}

const needs = (inodes: number) => [
  expect.stringMatching(`^gluster1:/bricks/b1/vol1-1 has .* need up to ${inodes}`),
];

test.each([
  [90, 50, [], []],
  [80, 50, needs(833_536), []],
  [40, 50, needs(833_536), needs(449_536)],
  [40, 95, needs(833_536), []],
])(
  '%i percent of the inodes are free beside a subvolume with %i percent of free space',
  (inodes, space, ofShrink, ofRebalance) => {
    const cluster = viewCluster(buildState(clusterWith(inodes, space), { change }), morning);
    const input = { cluster, volume: cluster.volumes[0]! };
    expect(closedShrinkGates(input, input.volume.volume.bricks.slice(2))).toEqual(ofShrink);
    expect(closedRebalanceGates(input)).toEqual(ofRebalance);
    expect(closedRebalanceGates(input, { isLayoutOnly: true })).toEqual([]);
  },
);

const balance = { ...defaultPolicy.balance, mode: 'auto' } as const;
const limits = { ...defaultPolicy.limits, maxBricks: 10 };
const automatic = { change, policies: { vol1: { mode: 'auto', balance, limits } } } as const;

function afterHold(cluster: ClusterSpec) {
  const pool = createPool(cluster);
  activate(pool, automatic);
  pool.now += 600_000;
  return activate(pool, automatic);
}

test('a full subvolume is rebalanced automatically only with enough inodes', () => {
  expect(afterHold(clusterWith(90, 2)).plans).toMatchObject([{ plan: { goal: { kind: 'rebalance' } } }]);
  const { plans, findings } = afterHold(clusterWith(40, 2));
  expect(plans).toEqual([]);
  expect(findings[0]?.sentence).toMatch(/its files cannot be moved: gluster1:.* free inodes/);
});

test.each([
  [90, 'rebalance'],
  [20, 'fix-layout'],
])('with %i percent of the inodes free, an expansion has the step %s', (inodes, step) => {
  const { plans } = afterHold(clusterWith(inodes, 2, 30));
  expect(plans[0]?.plan.steps.map(({ kind }) => kind)).toContain(step);
});
