// The usage of a volume shows no older figures of waste than Mortar has.
import { expect, test } from 'vitest';
import { viewUsage } from '../../../../coordinator/api/views/usage-view.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

const none = { count: 0, bytes: 0 };
const usage = {
  ...{ namedBytes: 0, linkedBytes: 0, files: 0, diskBytes: 0, filesystemBytes: 0 },
  ...{ directories: [], hasMoreDirectories: false, largestFiles: [], orphans: none },
};
const walk = { passedFrom: morning - 60_000, entries: 1, tampered: [], hasMore: false, usage };

function usageWith(fields: Partial<Brick>, options = {}) {
  const { servers, volumes } = cluster(12);
  const state = stateOf({ servers, volumes: { vol1: { ...volumes.vol1!, options } } }, { walk, ...fields });
  const view = viewCluster(state, morning);
  return viewUsage(view, view.volumes[0]!);
}

test.each([
  ['orphans', morning, { count: 4, bytes: GiB }],
  ['orphans', morning - 120_000, none],
  ['shards', morning - 120_000, { count: 4, bytes: GiB }],
] as const)('the %s of a count at %d amend a scan that found none', (kind, countedAt, orphans) => {
  expect(usageWith({ waste: counted(1, 4, kind, countedAt) })).toMatchObject({
    orphans,
    waste: { countedAt },
  });
});

test('a newer count does not hide the orphans that other bricks still name', () => {
  const orphans = { count: 1, bytes: GiB };
  const scanned = { ...walk, usage: { ...usage, orphans } };
  expect(usageWith({ walk: scanned, waste: counted(0, 0) }).orphans).toEqual(orphans);
});

test('the orphans of a sharded volume are unknown without a count', () => {
  expect([usageWith({}).orphans, usageWith({}, { 'features.shard': 'on' }).orphans]).toEqual([none, null]);
});

test.each([
  ['is about to begin', 1_000, {}, true],
  ['is running', 60_000, { isCounting: true }, true],
  ['has not begun for long', 60_000, {}, false],
  ['has ended', 1_000, counted(1), false],
])('a refresh whose count %s', (_, agoMs, waste, isRunning) => {
  const usageRefresh = { askedAt: morning - agoMs, isRunning: false };
  expect(usageWith({ waste, usageRefresh }).refreshes).toMatchObject([{ isRunning }, { isRunning }]);
});

test('the trash is not among the files', () => {
  const trash = { before: 0, inodes: 3, bytes: GiB, shardedBytes: 0 };
  const scanned = { ...walk, usage: { ...usage, files: 1, namedBytes: 512, linkedBytes: GiB + 512 } };
  expect(usageWith({ walk: scanned, waste: { count: { ...counted(0, 0).count!, trash } } })).toMatchObject({
    files: { count: 1, bytes: 512 },
    trash: { count: 3, bytes: GiB },
  });
});
