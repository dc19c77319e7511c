// What is written of many reports in one turn, and who comes first.
import { beforeEach, expect, test } from 'vitest';
import type { LiveState } from '../../../coordinator/loop/live-state.ts';
import { createReportSaver, type ReportSaver } from '../../../coordinator/loop/report-saver.ts';
import type { StoredReport } from '../../../coordinator/store/store.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { sampleReport } from '../../support/reports/sample-report.ts';

let written: string[];
let live: LiveState;
let saver: ReportSaver;

beforeEach(() => {
  written = [];
  live = emptyLiveState();
  let now = 1_000;
  saver = createReportSaver({
    live,
    clock: { now: () => now },
    store: {
      saveReports(reports: Iterable<StoredReport>) {
        const before = written.length;
        for (const { report, reportAt } of reports) {
          written.push(`${report.server} ${reportAt}`);
          now += 4;
        }
        return (written.length - before) * 1024 ** 2;
      },
    },
  });
  for (const server of ['gluster1', 'gluster2', 'gluster3', 'gluster4']) report(server, 1);
});

function report(server: string, at: number): void {
  live.takeReport(sampleReport(server), at);
  saver.markUnsaved(server as ServerName);
}

test('a turn writes for a moment, and the next one goes on', () => {
  saver.saveSome();
  expect(written).toEqual(['gluster1 1', 'gluster2 1', 'gluster3 1']);
  saver.saveSome();
  expect(written.slice(3)).toEqual(['gluster4 1']);
});

test('a newer report takes the place of the older one, also in the queue', () => {
  report('gluster1', 2);
  saver.saveSome();
  expect(written).toEqual(['gluster1 2', 'gluster2 1', 'gluster3 1']);
});

test('the last turn is a long one, and what was forgotten is not in it', () => {
  live.forget('gluster2' as ServerName, 0);
  saver.saveRest();
  expect(written).toEqual(['gluster1 1', 'gluster3 1', 'gluster4 1']);
});

test('large reports are written at a limited rate, of all servers in turn, and at the end without a limit', () => {
  const servers = ['gluster1', 'gluster2', 'gluster3', 'gluster4'];
  for (let turn = 1; turn <= 800; turn += 1) {
    for (const server of servers) report(server, turn);
    saver.saveSome();
  }
  expect(written).toHaveLength(32 + 800 / 8);
  expect(new Set(written.slice(-6).map((line) => line.split(' ')[0]))).toEqual(new Set(servers));
  saver.saveRest();
  expect(written.slice(-4).sort()).toEqual(servers.map((server) => `${server} 800`));
});
