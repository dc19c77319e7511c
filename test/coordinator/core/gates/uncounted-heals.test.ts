// Two bricks at the limit of the count report the same number of pending heals, however much they differ.
import { expect, test } from 'vitest';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { mostPendingHeals } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { dead, preview, third, withDeadDisk } from '../../../support/plans/replacement-cases.ts';
import { riskSentences } from '../../../support/plans/risk-sentences.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

const tooMany = expect.stringContaining('have too many pending heals to count');

/** Gives all bricks so many marks, except for the dead one on gluster3. */
const marked =
  (count: number) =>
  (report: Report): Report => {
    const marks = bricks({ pendingHeals: count, lingeringHeals: count })(report.sections);
    return report.server === 'gluster3' ? report : { ...report, sections: { ...report.sections, ...marks } };
  };

test.each([
  [mostPendingHeals - 1, []],
  [mostPendingHeals, [tooMany]],
])(
  'the obstacles to a shutdown with %i marks on each living brick of a dispersed set',
  (count, obstacles) => {
    const servers = { ...alikeServers(6, { b1: {} }), gluster3: dead };
    const places = Object.keys(servers).map((name) => `${name}:b1/vol1-1`);
    const vol1 = { kind: 'disperse' as const, members: 6, redundancy: 2, bricks: places };
    const state = buildState({ servers, volumes: { vol1 } }, { change: marked(count) });
    const cluster = viewCluster(state, morning);
    expect(foreseeOutage(state, cluster, present(cluster.servers[0], 'gluster1')).obstacles).toEqual(
      obstacles,
    );
  },
);

test('the dead brick can still be replaced, with a warning', () => {
  const { decision, plan } = preview(withDeadDisk, third, { change: marked(mostPendingHeals) });
  expect(decision.kind).toBe('proposed');
  expect(riskSentences(plan)).toContainEqual(tooMany);
});
