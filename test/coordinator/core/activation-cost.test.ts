// Each member of a pool reports all peers, names and bricks, so reading all reports costs the square of the pool's size. An activation
// must not do that while a condition lasts. The tests count the reads, which do not depend on the machine.
import { expect, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { exportCluster } from '../../../coordinator/core/declared/export-cluster.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { declareFleet } from '../../support/clusters/declare-fleet.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { fleetOf } from '../../support/clusters/fleet-of.ts';
import { largeNow } from '../../support/clusters/large-cluster.ts';
import { beatOf } from '../../support/reports/beat-of.ts';
import { poolConditions } from '../../support/reports/pool-conditions.ts';

/** A copy of `report` that calls `onRead` for each access to a peer, a resolved name or a brick of a volume. */
function watched(report: Report, onRead: () => void): Report {
  const copy = structuredClone(report);
  const { peers = [], volumes = [] } = seen(copy.sections.gluster) ?? {};
  const lists: object[][] = [peers, seen(copy.sections.names) ?? [], ...volumes.map(({ bricks }) => bricks)];
  const get = (item: object, key: PropertyKey): unknown => {
    onRead();
    return Reflect.get(item, key);
  };
  for (const list of lists) for (const [at, item] of list.entries()) list[at] = new Proxy(item, { get });
  return copy;
}

/** The reads of `work` in a declared pool of `size` servers, after each has sent a beat and one has repeated its report. */
function countReads(
  size: number,
  condition: (report: Report) => Report,
  work: (state: State) => unknown,
): number {
  let [reads, sequence] = [0, 1];
  const live = emptyLiveState();
  const fleet = fleetOf(size);
  const receive = (reports: readonly Report[]): void => {
    for (const report of reports)
      live.takeReport(
        watched(report, () => reads++),
        largeNow,
      );
    for (const report of fleet) live.takeBeat({ ...beatOf(report), sequence: ++sequence }, largeNow);
  };
  receive(fleet);
  const reports = declareFleet(live, fleet, largeNow).map(condition);
  receive(reports);
  work(live.view());
  receive(reports.slice(-1));
  reads = 0;
  work(live.view());
  return reads;
}

function expectLinearGrowth(condition: (report: Report) => Report, work: (state: State) => unknown): void {
  expect(countReads(40, condition, work)).toBeLessThanOrEqual(5 * countReads(10, condition, work));
}

const healthy = (report: Report): Report => report;

test.each(Object.entries({ healthy, ...poolConditions }))(
  'the reads of an activation grow linearly: %s',
  (_, condition) => {
    expectLinearGrowth(condition, (state) => reconcile(state, largeNow));
  },
);

test('the reads of a repeated export grow linearly', () => {
  expectLinearGrowth(healthy, (state) => exportCluster(null, viewCluster(state, largeNow)));
});
