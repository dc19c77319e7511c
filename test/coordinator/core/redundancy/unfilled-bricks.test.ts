// A new brick whose heal GlusterFS has forgotten is up and has no pending heals, but it is not a copy.

import { describe, expect, test } from 'vitest';
import { bricksOf } from '../../../../coordinator/core/cluster/cluster.ts';
import { whyHealsPending } from '../../../../coordinator/core/gates/heal-backlog.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { unfilledLimitMs } from '../../../../coordinator/core/redundancy/unfilled-bricks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import {
  brick,
  data,
  healthy,
  preview,
  replica,
  withDeadDisk,
} from '../../../support/plans/replacement-cases.ts';
import { riskSentences } from '../../../support/plans/risk-sentences.ts';
import { withUnfilled } from '../../../support/reports/section-changes.ts';
import { all, bricks, type Change } from '../health/cause-states.ts';

const unfilled = 'most files are missing on gluster1:/bricks/b1/vol1-1 (to see why: mortar health)';

test.each<[string, Partial<Brick>, string | null]>([
  ['is empty', {}, unfilled],
  ['has less than half of the files', { held: [29] }, unfilled],
  ['is written to, and was counted earlier', { held: [30] }, null],
  ['has a clean root directory, and has only just fallen behind', { isRootDirty: false }, null],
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

const dispersed = {
  servers: { ...healthy.servers, gluster3: { ...data, b1: { isDown: true } } },
  volumes: { vol1: { ...healthy.volumes.vol1, kind: 'disperse' as const, redundancy: 1 } },
};

test.each([
  ['one other root is empty', [true, false, false], 'blocked'],
  ['no root is empty', [false, false, false], 'proposed'],
  ['the volume has only hidden files', [true, true, true], 'proposed'],
  ['the other agents are older', [true], 'proposed'],
])('the replacement of a dead fragment if %s', (_, roots, kind) => {
  const counted = withUnfilled('gluster1', { isRootDirty: false, held: [60] });
  const change = all(counted, ...roots.map((isRootEmpty, at) => bricks(`gluster${at + 1}`, { isRootEmpty })));
  expect(preview(dispersed, brick('gluster3'), { change }).decision.kind).toBe(kind);
});

test.each([
  ['its disk works', dispersed, 'blocked'],
  ['its disk is lost', { ...dispersed, servers: withDeadDisk.servers }, 'proposed'],
  ['it is a replica', { ...dispersed, volumes: healthy.volumes }, 'proposed'],
])('the replacement of a dead brick beside one with removed files if %s', (_, cluster, kind) => {
  const tampered = [{ kind: 'removed' as const, count: 1, examples: [] }];
  const change = bricks('gluster1', { walk: { passedFrom: 0, entries: 60, tampered, hasMore: false } });
  expect(preview(cluster, brick('gluster3'), { change }).decision.kind).toBe(kind);
});

const twoEmpty = { change: all(spec.change, bricks('gluster2', { isRootDirty: true, held: [1] })) };

test('one of two empty bricks can be replaced', () => {
  expect(preview(healthy, brick('gluster1'), twoEmpty).decision.kind).toBe('proposed');
});

test.each([
  ['cannot be compared', all(spec.change, bricks('gluster2', { isRootDirty: null, held: null }))],
  ['has fewer files', withUnfilled('gluster1', { isRootDirty: false })],
])('the plan warns if the only other copy %s', (_, change) => {
  expect(riskSentences(preview(stoppedPair, brick('gluster2'), { change }).plan)).toContainEqual(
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

describe('a brick with a clean root directory', () => {
  const empty = withUnfilled('gluster1', { isRootDirty: false });
  const othersDown = all(empty, bricks('gluster2', { isUp: false }), bricks('gluster3', { isUp: false }));
  const holding = (...counts: number[]): Change =>
    all(empty, ...counts.map((count, at) => bricks(`gluster${at + 1}`, { held: [count] })));
  const lasting = (change: Change) => [change, change, change];
  const uncounted = all(empty, bricks('gluster1', { held: null }));
  const source = all(empty, bricks('gluster1', { pendingHeals: 5 }));

  /** Whether gluster1 has an unfilled brick after one activation for each change, half of the limit apart. */
  function isUnfilledAfter(changes: readonly Change[]): boolean {
    let unfilledSince = {};
    let isUnfilled = false;
    for (const [at, change] of changes.entries()) {
      const now = morning + (at * unfilledLimitMs) / 2;
      const state = buildState(healthy, { now, change, rest: { unfilledSince } });
      const cluster = viewCluster(state, now);
      isUnfilled = foreseeOutage(state, cluster, cluster.servers[1]!).obstacles.some((why) =>
        why.startsWith('most files are missing on gluster1:'),
      );
      unfilledSince = reconcile(state, now).unfilledSince ?? {};
    }
    return isUnfilled;
  }

  test.each<[string, Change[], boolean]>([
    ['is unfilled if it stays behind', [empty, empty, empty], true],
    ['is not unfilled earlier', [empty, empty], false],
    ['is not unfilled if it has caught up in between', [empty, all(), empty, empty], false],
    ['is filled as soon as it catches up', [empty, empty, empty, all()], false],
    ['may be ahead of bricks that are down', [othersDown, othersDown, othersDown], false],
    ['may be ahead of bricks that it heals', [source, source, source], false],
    ['is unfilled below half of two others', lasting(holding(100, 400, 400)), true],
    ['is unfilled below a tenth of one other', lasting(holding(1, 400, 1)), true],
    ['is not unfilled beside one that has lost deletions', lasting(holding(100, 100, 400)), false],
    ['is not unfilled beside a few leftovers', lasting(holding(1, 3, 3)), false],
    ['stays unfilled after a failed count', [...lasting(empty), uncounted, empty], true],
    ['stays unfilled when the others stop', [empty, empty, empty, othersDown, othersDown], true],
  ])('%s', (_, changes, expected) => {
    expect(isUnfilledAfter(changes)).toBe(expected);
  });
});
