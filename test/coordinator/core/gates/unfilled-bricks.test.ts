// A new brick whose heal GlusterFS has forgotten is up and has no pending heals, but it is not a copy.
import { expect, test } from 'vitest';
import { bricksOf } from '../../../../coordinator/core/cluster/cluster.ts';
import { whyHealsPending } from '../../../../coordinator/core/gates/heal-backlog.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Brick } from '../../../../shared/model/brick.ts';
import { alikeServers, buildState, morning } from '../../../support/cluster-builder.ts';
import { brick, data, healthy, preview, replica, withDeadDisk } from '../../../support/replacement-cases.ts';
import { withUnfilled } from '../../../support/section-changes.ts';

const unfilled = 'most files are not healed to gluster1:/bricks/b1/vol1-1 yet';

test.each<[string, Partial<Brick>, string | null]>([
  ['is empty', {}, unfilled],
  ['has less than half of the files', { held: [29] }, unfilled],
  ['is written to, and was counted earlier', { held: [30] }, null],
  ['has a clean root directory', { isRootDirty: false }, null],
  ['could not be counted', { held: null }, null],
])('changes and shutdowns beside a brick that %s', (_, seen, why) => {
  const state = buildState(healthy, { change: withUnfilled('gluster1', seen) });
  const cluster = viewCluster(state, morning);
  expect(cluster.volumes.map((volume) => whyHealsPending(volume, bricksOf(volume)))).toEqual([why]);
  expect(foreseeOutage(state, cluster, cluster.servers[1]!).obstacles).toEqual(why === null ? [] : [why]);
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
