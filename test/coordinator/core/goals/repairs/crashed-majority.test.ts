// Two of three replicas have crashed, and both lack a change that the third has.
import { expect, test } from 'vitest';
import { viewScrubs } from '../../../../../coordinator/api/views/scrub-view.ts';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import { morning } from '../../../../support/clusters/cluster-builder.ts';
import { crashOn, fencedOn } from '../../../../support/clusters/crashes.ts';
import { previewRepair } from '../../../../support/plans/repairs.ts';
import { at, file } from '../../../../support/reports/differing-copies.ts';
import { stateWith } from './differing-cases.ts';

function crashed(...changes: ((report: Report) => Report)[]) {
  const state = stateWith([at('/a', file(), file(), file({ uid: 12 }))]);
  const all = [crashOn('gluster1'), crashOn('gluster2'), ...changes];
  const servers = [...state.servers].map(
    ([name, server]) =>
      [name, { ...server, report: all.reduce((report, change) => change(report), server.report) }] as const,
  );
  return { ...state, servers: new Map(servers) };
}

test('the finding and its repair refer to the heal from the survivor', () => {
  const finding = reconcile(crashed(fencedOn('gluster1')), morning).findings.find(
    ({ code }) => code === 'copies-differ',
  );
  expect(finding?.remedy).toContain('Follow the finding brick-crashed first');
  expect(finding?.remedy).toContain('mortar repair copies-differ vol1');
  expect(finding?.command).toBeUndefined();
  const { plan, decision } = previewRepair(crashed(fencedOn('gluster1')), 'copies-differ', 'vol1', {});
  expect(plan).toBeNull();
  expect(decision.sentence).toContain('mortar repair brick-crashed vol1');
});

test('an operator who chooses the copies is told of the crash', () => {
  const { plan } = previewRepair(crashed(fencedOn('gluster1')), 'copies-differ', 'vol1', {
    keep: 'majority',
  });
  expect(plan?.reasons.join()).toContain('crashed, and can be healed from the other bricks');
});

test('they do not outvote it once they serve', () => {
  const state = crashed();
  const { plan, decision } = previewRepair(state, 'copies-differ', 'vol1', {});
  expect(plan).toBeNull();
  expect(decision.sentence).toContain('the majority is of crashed bricks');
  expect(decision.sentence).toContain('--keep newest,largest,gluster3,majority,gluster1');
});

test('the last result of a scrub is shown with the crash', () => {
  const state = crashed();
  const cluster = viewCluster(state, morning);
  const snapshot = { state, cluster, now: morning, findings: [], decisions: [] };
  expect(viewScrubs(snapshot, cluster.volumes[0]!).unknowns.join()).toContain('unchecked after a crash');
});
