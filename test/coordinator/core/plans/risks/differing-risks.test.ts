// Known differences are named before a plan can spread or discard them.
import { expect, test } from 'vitest';
import { findRisks } from '../../../../../coordinator/core/plans/risks/find-risks.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import type { ScrubResult } from '../../../../../shared/model/report/scrub.ts';
import { buildState, morning } from '../../../../support/clusters/cluster-builder.ts';
import { clusterWith, difference, scrubbed, scrubResult } from '../../../../support/reports/scrub-results.ts';

const onThird = { differences: [difference('/a', { outliers: [2] })] };

function isWarned(result: Partial<ScrubResult>, kind: Step['kind'], position = 0): boolean {
  const state = scrubbed(buildState(clusterWith()), { result: scrubResult(result) });
  const cluster = viewCluster(state, morning);
  const { name, id, bricks } = cluster.volumes[0]!.volume;
  const old = bricks[position]!;
  const onVolume = { server: old.host, volume: name, volumeId: id };
  const step = { kind, ...onVolume, old, new: { server: old.host, host: old.host, path: '/bricks/b2/vol1' } };
  return findRisks([step as unknown as Step], cluster, state).some(({ code }) => code === 'outdated-copies');
}

test('a rebalance can move the wrong copy', () => {
  expect([isWarned(onThird, 'rebalance'), isWarned({}, 'rebalance')]).toEqual([true, false]);
});

test('only the brick that is wrong everywhere is replaced without a loss', () => {
  expect([0, 1, 2].map((position) => isWarned(onThird, 'replace-brick', position))).toEqual([
    true,
    true,
    false,
  ]);
  expect(isWarned({ ...onThird, differing: 300 }, 'replace-brick', 2)).toBe(true);
});
