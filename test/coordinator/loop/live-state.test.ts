// What the coordinator's memory takes in and what it refuses: order, runs and age of reports and beats.
import { expect, test } from 'vitest';
import { returnWindowMs } from '../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { emptyLiveState } from '../../support/clusters/empty-live-state.ts';
import { sampleBeat, sampleReport } from '../../support/reports/sample-report.ts';

const one = 'gluster1' as ServerName;

test('a report is known from when it came, whatever its own clock says', () => {
  const live = emptyLiveState();
  expect(live.takeReport(sampleReport(one, { sentAt: 99 }), 5)).toBe(true);
  expect(live.view().servers.get(one)).toMatchObject({ reportAt: 5, beat: null });
});

test('an older report of the same run is refused, a repeated one is taken', () => {
  const live = emptyLiveState();
  live.takeReport(sampleReport(one, { sequence: 7 }), 5);
  expect(live.takeReport(sampleReport(one, { sequence: 6 }), 6)).toBe(false);
  expect(live.takeReport(sampleReport(one, { sequence: 7 }), 7)).toBe(true);
  expect(live.view().servers.get(one)?.reportAt).toBe(7);
});

test('a late report of a run that ended does not replace the run that followed it', () => {
  const live = emptyLiveState();
  live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 7 }), 5);
  live.takeReport(sampleReport(one, { run: 'run-two-2', sequence: 0 }), 6);
  expect(live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 7 }), 7)).toBe(false);
  expect(live.view().servers.get(one)?.report.run).toBe('run-two-2');
});

test('a run that goes on although another one took its name is taken in again, once it is beyond what it had said', () => {
  const live = emptyLiveState();
  live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 7 }), 5);
  live.takeBeat(sampleBeat(one, { run: 'run-one-1', sequence: 9 }), 5);
  live.takeReport(sampleReport(one, { run: 'run-two-2', sequence: 0 }), 6);
  expect(live.takeBeat(sampleBeat(one, { run: 'run-one-1', sequence: 9 }), 7)).toBe(false);
  expect(live.takeBeat(sampleBeat(one, { run: 'run-one-1', sequence: 10 }), 8)).toBe('unknown');
  expect(live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 11 }), 9)).toBe(true);
  expect(live.view().servers.get(one)).toMatchObject({ reportAt: 9, beat: null });
});

test('two agents that speak in turn under one name are a finding while they do, and a restart with a late report is none', () => {
  const live = emptyLiveState();
  const hear = (runs: readonly string[], from: number) => {
    for (const [index, run] of runs.entries())
      live.takeReport(sampleReport(one, { run, sequence: from + index }), from + index);
    return reconcile(live.view(), from + runs.length).findings.map(({ code }) => code);
  };
  const [first, second] = ['run-one-1', 'run-two-2'];
  expect(hear([first, second, first, second], 1)).not.toContain('cloned-agent');
  expect(hear([first, second], 10)).toContain('cloned-agent');
  expect(hear([second], 10 + returnWindowMs)).not.toContain('cloned-agent');
  expect(hear([first, second, first, second, first, second], 1_000_000)).toContain('cloned-agent');
  live.forgetClones(one);
  expect(hear([second], 1_000_010)).not.toContain('cloned-agent');
});

test('a beat of a run without a report is unknown, so that a report can be asked for', () => {
  const live = emptyLiveState();
  expect(live.takeBeat(sampleBeat(one), 5)).toBe('unknown');
  live.takeReport(sampleReport(one), 6);
  expect(live.takeBeat(sampleBeat(one, { run: 'run-two-2' }), 7)).toBe('unknown');
  expect(live.takeBeat(sampleBeat(one, { sequence: 3 }), 8)).toBe(true);
  expect(live.takeBeat(sampleBeat(one, { sequence: 3 }), 9)).toBe(false);
  expect(live.view().servers.get(one)?.beatAt).toBe(8);
});

test('a new run forgets the beat of the run before it', () => {
  const live = emptyLiveState();
  live.takeReport(sampleReport(one), 1);
  live.takeBeat(sampleBeat(one, { sequence: 3 }), 2);
  live.takeReport(sampleReport(one, { run: 'run-two-2' }), 3);
  expect(live.view().servers.get(one)).toMatchObject({ beat: null, beatAt: null });
});

test('a report of an earlier life may not be the last one of it: no beat is taken in before there is a new one', () => {
  const live = emptyLiveState({ reports: [{ report: sampleReport(one), reportAt: 42 }] });
  expect(live.takeBeat(sampleBeat(one, { sequence: 8 }), 43)).toBe('unknown');
  expect(live.view().servers.get(one)).toMatchObject({ beat: null, beatAt: null });
  live.takeReport(sampleReport(one, { sequence: 9 }), 44);
  expect(live.takeBeat(sampleBeat(one, { sequence: 10 }), 45)).toBe(true);
});

test('reports of an earlier life are as old as they were', () => {
  const live = emptyLiveState({ reports: [{ report: sampleReport(one), reportAt: 42 }] });
  expect(live.view().servers.get(one)?.reportAt).toBe(42);
});

test('a message that was under way when its server was shut out does not bring it back, and one of a server that is still there does', () => {
  const live = emptyLiveState();
  live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 7 }), 5);
  live.forget(one, 6);
  expect(live.takeReport(sampleReport(one, { run: 'run-one-1', sequence: 8 }), 7)).toBe(false);
  expect(live.takeBeat(sampleBeat(one, { run: 'run-one-1', sequence: 9 }), 7)).toBe(false);
  expect(live.view().servers.size).toBe(0);
  expect(live.takeReport(sampleReport(one, { run: 'run-two-2', sequence: 0 }), 8)).toBe(true);
  live.forget(one, 9);
  expect(live.takeReport(sampleReport(one, { run: 'run-two-2', sequence: 1 }), 10_009)).toBe(true);
});
