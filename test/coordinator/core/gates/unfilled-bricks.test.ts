// A new brick whose heal GlusterFS has forgotten is up and has no pending heals, but it is not a copy.

import { expect, test } from 'vitest';
import { bricksOf } from '../../../../coordinator/core/cluster/cluster.ts';
import { whyHealsPending } from '../../../../coordinator/core/gates/heal-backlog.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Brick } from '../../../../shared/model/brick.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { alikeServers, buildState, morning } from '../../../support/cluster-builder.ts';
import { brick, data, healthy, preview, replica, withDeadDisk } from '../../../support/replacement-cases.ts';
import { withUnfilled } from '../../../support/section-changes.ts';
import { all, bricks } from '../health/cause-states.ts';

const unfilled = 'most files are missing on gluster1:/bricks/b1/vol1-1 (to see why: mortar health)';

test.each<[string, Partial<Brick>, string | null]>([
  ['is empty', {}, unfilled],
  ['has less than half of the files', { held: [29] }, unfilled],
  ['is written to, and was counted earlier', { held: [30] }, null],
  ['has a clean root directory', { isRootDirty: false }, null],
  ['could not be counted', { held: null }, null],
])('moves of files and shutdowns beside a brick that %s', (_, seen, why) => {
  const state = buildState(healthy, { change: withUnfilled('gluster1', seen) });
  const cluster = viewCluster(state, morning);
  expect(cluster.volumes.map((volume) => whyHealsPending(volume, bricksOf(volume)))).toEqual([why]);
  expect(foreseeOutage(state, cluster, cluster.servers[1]!).obstacles).toEqual(why === null ? [] : [why]);
  expect(foreseeOutage(state, cluster, cluster.servers[0]!).obstacles).toEqual([]);
});

const stoppedPair = replica({ ...alikeServers(3, data), gluster2: { ...data, b1: { isDown: true } } }, 2);
const spec = { change: withUnfilled('gluster1') };

test.each([
  ['a complete copy that is up', healthy],
  ['the only complete copy, even if it is down', stoppedPair],
])('%s is not replaced', (_, cluster) => {
  const { decision } = preview(cluster, brick('gluster2'), spec);
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons).toContain(unfilled);
});

test.each([
  ['the empty brick', healthy, 'gluster1'],
  ['a dead brick beside a complete copy', withDeadDisk, 'gluster3'],
])('%s can be replaced', (_, cluster, server) => {
  expect(preview(cluster, brick(server), spec).decision.kind).toBe('proposed');
});

const twoEmpty = { change: all(spec.change, bricks('gluster2', { isRootDirty: true, held: [1] })) };

test('one of two empty bricks can be replaced', () => {
  expect(preview(healthy, brick('gluster1'), twoEmpty).decision.kind).toBe('proposed');
});

test('the plan warns if the only other copy cannot be compared', () => {
  const change = all(spec.change, bricks('gluster2', { isRootDirty: null, held: null }));
  expect(preview(stoppedPair, brick('gluster2'), { change }).decision.reasons).toContainEqual(
    expect.stringMatching(/^the heal of gluster1:\S+ may be incomplete/),
  );
});

test.each([
  ['has a source', healthy, spec, /reset-brick vol1 gluster1:/],
  [
    'has only an arbiter as its source',
    replica(healthy.servers, 3, 'arbiter'),
    twoEmpty,
    /^Keep the old disks/,
  ],
  [
    'would fill the root filesystem',
    healthy,
    { change: all(spec.change, bricks('gluster1', { mountPoint: '/' as AbsolutePath })) },
    /^Mount its disk/,
  ],
])('the remedy if the heal %s', (_, cluster, seen, remedy) => {
  const { findings } = reconcile(buildState(cluster, seen), morning);
  expect(findings.find(({ code }) => code === 'brick-not-healed')?.remedy).toMatch(remedy);
});
