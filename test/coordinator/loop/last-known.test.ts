// What the coordinator keeps about a brick that no longer answers.
import { expect, test } from 'vitest';
import { findStakes } from '../../../coordinator/core/plans/risks/find-stakes.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { createHeardState } from '../../../coordinator/loop/heard-state.ts';
import { withLastKnown } from '../../../coordinator/loop/last-known.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { buildState, morning, seenValue } from '../../support/clusters/cluster-builder.ts';
import { bricksOn, healthy, preview, third, withDeadDisk } from '../../support/plans/replacement-cases.ts';

const name = 'gluster1' as ServerName;
const reporting = (values: object): Report =>
  buildState(healthy, bricksOn(name, values)).servers.get(name)!.report;
const behind = reporting({ pendingHeals: 7, held: [0, 1, 2, 9, 42] });
const unread = reporting({ pendingHeals: null });

/** The report that is saved after `reports`, by a coordinator that has started with `stored`. */
function after(reports: readonly Report[], stored: readonly Report[] = []): Report {
  const state = createHeardState({ reports: stored.map((report) => ({ report, reportAt: 1 })) });
  for (const report of reports) state.takeReport(report, 2);
  return state.heard.servers.get(name)!.report;
}

const lastKnownIn = ({ sections }: Report) => seenValue(sections.bricks)[0]?.lastKnown;

test('the last facts survive later reports and a restart', () => {
  const saved = after([behind, unread, unread]);
  expect(lastKnownIn(after([unread], [saved]))).toEqual({ pendingHeals: 7, files: 42 });
});

test('an empty directory in its place does not replace them', () => {
  expect(lastKnownIn(after([behind, reporting({ isBlank: true })]))?.pendingHeals).toBe(7);
});

test('those of the agent are newer, and a brick that answers needs none', () => {
  const lastKnown = { pendingHeals: 9, files: null };
  expect(lastKnownIn(after([behind, reporting({ pendingHeals: null, lastKnown })]))).toEqual(lastKnown);
  expect(lastKnownIn(after([behind, unread, behind]))).toBeUndefined();
});

const bricks = { kind: 'failed', failedAt: 1, code: 'timeout', message: 'late', lastSeenAt: 0 } as const;
const failing = (report: Report): Report => ({ ...report, sections: { ...report.sections, bricks } });

test('they survive reports without bricks, and a restart meanwhile', () => {
  const saved = after([behind, failing(unread), failing(unread)]);
  expect(lastKnownIn(after([unread], [saved]))).toEqual({ pendingHeals: 7, files: 42 });
});

test('a replacement shows the loss while the bricks cannot be read', () => {
  const earlier = buildState(withDeadDisk, bricksOn('gluster3', { pendingHeals: 7 })).servers;
  const change = (report: Report): Report =>
    report.server === 'gluster3'
      ? withLastKnown(failing(report), earlier.get(report.server)?.report)
      : report;
  const state = buildState(withDeadDisk, { change });
  const { steps } = preview(withDeadDisk, third).plan!;
  expect(JSON.stringify(findStakes(steps, viewCluster(state, morning), state))).toContain('7 pending heals');
});
