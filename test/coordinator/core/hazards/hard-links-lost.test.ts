// When hard links prevent the removal of a subvolume.
import { expect, test } from 'vitest';
import { assess } from '../../../../coordinator/core/hazards/assess.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { wide } from '../../../support/plans/removal-in-flight.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';

const off = { 'user.mortar-check-links': 'off' };
const begun = { passedFrom: null, entries: 1, tampered: [], hasMore: false };
const scans = {
  none: null,
  begun,
  ended: { ...begun, passedFrom: 1 },
  found: { ...begun, hasHardLinks: true },
};
const found = [expect.stringMatching(/^vol1 has hard links, .*"Hard links" in .*repairs.md/)];
const unknown = [expect.stringMatching(/^the first scan of vol1 .*"Hard links" in .*repairs.md/)];

test.each([
  ['11.1', 'found', {}, found, found],
  ['11.1', 'found', off, [], []],
  ['11.1', 'begun', {}, unknown, []],
  ['11.1', 'begun', off, [], []],
  ['11.1', 'ended', {}, [], []],
  ['11.1', 'none', {}, [], []],
  ['10.3', 'found', {}, [], []],
  ['10.3', 'begun', {}, [], []],
] as const)('on %s, scan: %s, options: %j', (version, scan, options, forPlan, forStep) => {
  const change = onServer('gluster2', (sections) => ({
    ...gluster(() => ({ version }))(sections),
    ...bricks({ walk: scans[scan] })(sections),
  }));
  const volumes = { vol1: { ...wide.volumes.vol1!, options } };
  const state = buildState({ ...wide, volumes }, { change });
  const cluster = viewCluster(state, morning);
  const situation = { state, cluster, volume: cluster.volumes[0]! };
  expect(assess(situation).obstacles(['remove'])).toEqual(forPlan);
  expect(assess({ ...situation, isOrdering: true }).obstacles(['remove'])).toEqual(forStep);
});
