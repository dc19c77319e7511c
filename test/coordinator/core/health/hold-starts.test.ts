// A volume that is being started raises nothing, but only for a moment.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { holdStarts, reportedWithinMs } from '../../../../coordinator/core/health/collect-findings.ts';
import { makeFinding } from '../../../../coordinator/core/health/make-finding.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { clusterWith } from '../../../support/reports/scrub-results.ts';

const findings = [
  makeFinding('brick-down', 'gluster2:/bricks/b1/vol1', ''),
  makeFinding('subvolume-down', 'vol1/1', ''),
  makeFinding('subvolume-down', 'other/1', ''),
  makeFinding('server-dead', 'gluster3', ''),
];

test.each([
  [reportedWithinMs - 1, findings.slice(2)],
  [reportedWithinMs, findings],
])('%i ms after the start of a volume', (ageMs, expected) => {
  const state = buildState(clusterWith());
  const record = {
    plan: { steps: [{ kind: 'start-volume', volume: 'vol1' }] },
    steps: [{ orderedAt: morning - ageMs }],
  };
  const starting = { ...state, plans: new Map([['create', record]]) } as unknown as State;
  expect(holdStarts(findings, starting, viewCluster(state, morning))).toEqual(expected);
});
