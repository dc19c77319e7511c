// An activation after a beat reads nothing in the report of another server. This keeps it cheap in a large cluster, on any machine.
import { expect, test } from 'vitest';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { present } from '../../../shared/lib/assert.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Report } from '../../../shared/model/report.ts';
import { beatOf } from '../../support/beat-of.ts';
import { seenValue } from '../../support/cluster-builder.ts';
import { declareFleet } from '../../support/declare-fleet.ts';
import { emptyLiveState } from '../../support/empty-live-state.ts';
import { fleetOf } from '../../support/fleet-of.ts';

/** Returns a set that receives the name of each property of `objects` that is read from now on. */
function watchReads(...objects: readonly object[]): ReadonlySet<string> {
  const read = new Set<string>();
  for (const object of objects) {
    for (const [name, value] of Object.entries(object))
      Object.defineProperty(object, name, { get: () => read.add(name) && value });
  }
  return read;
}

test.each([
  { cluster: 'a healthy cluster', isDeclared: false, offline: 0 },
  { cluster: 'a cluster with an offline server', isDeclared: false, offline: 1 },
  { cluster: 'a declared cluster', isDeclared: true, offline: 0 },
  { cluster: 'a declared cluster with an offline server', isDeclared: true, offline: 1 },
])('in $cluster, servers without news are not read', ({ isDeclared, offline }) => {
  const fleet = fleetOf(30);
  const live = emptyLiveState();
  const hear = (report: Report, at: number): void => {
    live.takeReport(report, at);
    live.takeBeat({ ...beatOf(report), sequence: at }, at);
  };
  const start = present(fleet[0], 'a report').sentAt;
  for (const report of fleet) hear(report, start);
  const online = (isDeclared ? declareFleet(live, fleet, start) : fleet).slice(offline);
  const now = start + hourMs;
  for (const report of online) hear({ ...report, sentAt: now }, now);
  live.adopt(reconcile(live.view(), now));

  // The last server has no subvolume in common with the first ones.
  const { sections } = present([...live.view().servers.values()].at(-1), 'a server').report;
  const read = watchReads(sections, seenValue(sections.gluster));
  live.takeBeat({ ...beatOf(present(online[0], 'a report')), sequence: now + 1 }, now + 1);
  reconcile(live.view(), now + 1);
  expect([...read]).toEqual([]);
});
