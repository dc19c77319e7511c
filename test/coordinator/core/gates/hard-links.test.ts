// When hard links prevent the removal of a subvolume.
import { expect, test } from 'vitest';
import { closedShrinkGates, closedSuccessionGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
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
const found = [expect.stringMatching(/^vol1 has hard links, .*hard-links.md/)];
const unknown = [expect.stringMatching(/^the first scan of vol1 .*hard-links.md/)];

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
  const cluster = viewCluster(buildState({ ...wide, volumes }, { change }), morning);
  const input = { cluster, volume: cluster.volumes[0]! };
  const leaving = input.volume.volume.bricks.slice(-1);
  expect(closedShrinkGates({ ...input, running: [] }, leaving, {})).toEqual(forPlan);
  expect(closedSuccessionGates({ ...input, running: [] }, leaving, null)).toEqual(forPlan);
  expect(closedShrinkGates(input, leaving, {})).toEqual(forStep);
});
