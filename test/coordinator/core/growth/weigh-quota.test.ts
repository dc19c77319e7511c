// A quota on the root of a volume: where it is what stops clients, no growth is proposed, and the decision says what helps.
import { expect, test } from 'vitest';
import { previewGrowth } from '../../../../coordinator/core/growth/preview-growth.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { buildState, type ClusterSpec, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster, crossing, decide } from '../../../support/plans/decided-growth.ts';

/** `vol1` on disks of 100 GiB with a quota. */
function withQuota(freePercent: number, limitGiB: number, usedGiB: number, inodes = 90): ClusterSpec {
  const disks = { b1: { freePercent, freeInodesPercent: inodes }, b2: {} };
  const { volumes } = cluster(freePercent);
  const quota = { limitBytes: limitGiB * GiB, usedBytes: usedGiB * GiB };
  return {
    servers: { gluster1: disks, gluster2: disks },
    volumes: { vol1: { ...volumes.vol1!, options: { 'features.quota': 'on' }, quota } },
  };
}

const raise = 'more bricks do not help, a higher quota does';

test.each<[string, ClusterSpec, string, string | RegExp]>([
  [
    'that is full by its quota, on disks with room',
    withQuota(60, 40, 38),
    'blocked',
    `vol1 has 5.0% free of its quota of 40 GiB, below 20%: ${raise}: mortar repair quota-low vol1 --size SIZE`,
  ],
  [
    'that is full by its quota and nearly by its disks',
    withQuota(12.35, 80, 76),
    'blocked',
    /^vol1 has 5\.0% free of its quota of 80 GiB/,
  ],
  [
    'whose quota leaves less than its disks, which are below the level',
    withQuota(12.35, 40, 30),
    'nothing-to-do',
    `${crossing}, but its quota of 40 GiB has only 10 GiB left: ${raise}`,
  ],
  [
    'whose disks leave less than its quota',
    withQuota(12.35, 1000, 990 - 13),
    'proposed',
    /the plan to expand it/,
  ],
  ['whose quota has enough left', withQuota(60, 40, 20), 'nothing-to-do', /60\.0% free in subvolume 1/],
  ['that lacks inodes, whatever its quota', withQuota(60, 40, 38, 2), 'proposed', /inodes free/],
])('a volume %s', (_, spec, kind, sentence) => {
  const { decision, plan } = decide(spec, {});
  expect(decision.sentence).toMatch(sentence);
  expect([decision.kind, plan !== null]).toEqual([kind, kind === 'proposed']);
});

test('a subvolume that is full long before the quota is used up makes a volume grow anyway', () => {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-2'];
  const quota = { limitBytes: 190 * GiB, usedBytes: 88 * GiB };
  const spec: ClusterSpec = {
    servers: { gluster1: { b1: { freePercent: 3 }, b2: {} }, gluster2: { b1: { freePercent: 21 }, b2: {} } },
    volumes: { vol1: { kind: 'distribute', bricks, options: { 'features.quota': 'on' }, quota } },
  };
  expect(decide(spec, {}).decision).toMatchObject({ kind: 'proposed' });
});

test('a volume whose quota cannot be read is left alone', () => {
  const spec = withQuota(12.35, 40, 30);
  const volumes = { vol1: { ...spec.volumes.vol1!, quota: null } };
  expect(decide({ ...spec, volumes }, {}).decision).toMatchObject({
    kind: 'blocked',
    sentence: 'the quota on the root of vol1 could not be read from its bricks',
  });
});

test('a person who asks for the growth is told as well', () => {
  const state = buildState(withQuota(60, 40, 38));
  const shown = previewGrowth(state, viewCluster(state, morning), 'vol1' as VolumeName);
  expect(shown?.plan).toBe(null);
  expect(shown?.decision.sentence).toContain(`its quota of 40 GiB has only 2 GiB left: ${raise}`);
});

test.each([
  [150, ['these sizes are those of the disks: the quota of vol1 limits clients to 150 GiB']],
  [1000, []],
])('a plan to expand to 200 GiB names a quota of %d GiB only if it is smaller', (limitGiB, notes) => {
  const { plan } = decide(withQuota(12.35, limitGiB, 87), {});
  expect(plan?.reasons.filter((reason) => reason.includes('quota'))).toEqual(notes);
});
