// When hard links prevent the removal of a subvolume.
import { expect, test } from 'vitest';
import { closedShrinkGates, closedSuccessionGates } from '../../../../coordinator/core/gates/shrink-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, morning, onServer } from '../../../support/cluster-builder.ts';
import { wide } from '../../../support/removal-in-flight.ts';
import { bricks, gluster } from '../../../support/section-changes.ts';

test.each([
  ['11.1', true, {}, true],
  ['11.1', true, { 'user.mortar-check-links': 'off' }, false],
  ['11.1', false, {}, false],
  ['10.3', true, {}, false],
])('on %s, hard links: %s, options: %j; refused: %s', (version, hasHardLinks, options, isRefused) => {
  const walk = { passedFrom: null, entries: 1, tampered: [], hasMore: false, hasHardLinks };
  const change = onServer('gluster2', (sections) => ({
    ...gluster(() => ({ version }))(sections),
    ...bricks({ walk })(sections),
  }));
  const volumes = { vol1: { ...wide.volumes.vol1!, options } };
  const cluster = viewCluster(buildState({ ...wide, volumes }, { change }), morning);
  const input = { cluster, volume: cluster.volumes[0]! };
  const leaving = input.volume.volume.bricks.slice(-1);
  const expected = isRefused ? [expect.stringMatching(/^vol1 has hard links, .*hard-links.md/)] : [];
  expect(closedShrinkGates(input, leaving, {})).toEqual(expected);
  expect(closedSuccessionGates(input, leaving, null)).toEqual(expected);
});
