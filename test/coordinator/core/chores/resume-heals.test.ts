// When a heal is requested again. law-15.test.ts has the stops.
import { expect, test } from 'vitest';
import { dueResumptions } from '../../../../coordinator/core/chores/resume-heals.ts';
import { type ChoreStep, subjectOf } from '../../../../coordinator/core/cluster/chore.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { crashOn } from '../../../support/clusters/crashes.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { bricksOn, data, replica } from '../../../support/plans/replacement-cases.ts';
import { difference, scrubbed, scrubResult } from '../../../support/reports/scrub-results.ts';

const { change: marked } = bricksOn('gluster1', { pendingHeals: 2, lingeringHeals: 2 });

function waiting(shape = {}, third = data, change = (report: Report) => report) {
  const { servers, volumes } = replica({ ...alikeServers(2, data), gluster3: third });
  return buildState(
    { servers, volumes: { vol1: { ...volumes.vol1, ...shape } } },
    { change: (report) => change(marked!(report)) },
  );
}

const dispersed = { kind: 'disperse', redundancy: 1 } as const;
const due = (state: State, chores = new Map()) => dueResumptions(state, viewCluster(state, morning), chores);

test('a dispersed brick with old marks gets the order, unless a disk of the volume is full', () => {
  expect(due(waiting(dispersed))).toMatchObject([{ server: 'gluster1', path: '/bricks/b1/vol1-1' }]);
  expect(due(waiting(dispersed, { b1: { freePercent: 0 } }))).toEqual([]);
});

test.each([
  ['fits', 70, 1],
  ['would fill its disk', 20, 0],
])('a heal that %s', (_, partnersFreePercent, count) => {
  const disk = (sizeGiB: number, freePercent: number) => ({
    b1: { sizeGiB, freePercent },
  });
  const { servers, volumes } = replica({
    ...alikeServers(3, disk(100, partnersFreePercent)),
    gluster1: disk(50, 90),
  });
  const state = buildState(
    { servers, volumes: { vol1: { ...volumes.vol1, ...dispersed } } },
    { change: (report) => marked!(report) },
  );
  expect(due(state)).toHaveLength(count);
});

test('the bricks of a volume take turns', () => {
  const state = waiting(dispersed, data, bricksOn('gluster2', { pendingHeals: 2, lingeringHeals: 2 }).change);
  const after = (step: ChoreStep) =>
    due(state, new Map([[subjectOf(step), { order: { step, issuedAt: 0 }, outcome: {}, streak: 0 }]]));
  const turns = [due(state), after(due(state)[0]!), after(after(due(state)[0]!)[0]!)];
  expect(turns.flat().map(({ server }) => server)).toEqual(['gluster1', 'gluster2', 'gluster1']);
});

test('no times change while an operator may have to choose among the copies', () => {
  const crashedTwice = (report: Report) => crashOn('gluster2')(crashOn('gluster3')(report));
  expect(due(waiting(dispersed, data, crashOn('gluster3')))).toHaveLength(1);
  expect(due(waiting(dispersed, data, crashedTwice))).toEqual([]);
  expect(
    due(scrubbed(waiting(dispersed), { result: scrubResult({ differences: [difference('/a')] }) })),
  ).toEqual([]);
});

test.each([
  [[0o751, 0o751, 0o755], 1],
  [[0o751, 0o700, 0o755], 0],
])('a directory that a scrub has found with the modes %j gets %i orders', (modes, count) => {
  const found = difference('/a');
  const copies = modes.map((mode) => ({ ...found.copies.find(Boolean)!, type: 'directory' as const, mode }));
  const result = scrubResult({ differences: [{ ...found, copies }] });
  expect(due(scrubbed(waiting(dispersed), { result }))).toHaveLength(count);
});

test('replicas get it only while a repair awaits its end', () => {
  const state = waiting();
  const record = approveRepair(state, previewRepair(state, 'heals-waiting', 'vol1'));
  const withSteps = (status: 'waiting' | 'done') => {
    const steps = record.steps.map((step) => ({ ...step, status }));
    return { ...state, plans: new Map([[record.plan.id, { ...record, steps }]]) };
  };
  expect([state, withSteps('waiting'), withSteps('done')].map((each) => due(each).length)).toEqual([0, 0, 1]);
});

test.each([
  [0, 59, 0],
  [9, 60, 1],
  [10, 239, 0],
  [10, 240, 1],
])('after %i repetitions and %i s, %i orders are due', (streak, seconds, count) => {
  const state = waiting(dispersed);
  const step = due(state)[0]!;
  const last = { order: { step, issuedAt: morning - seconds * 1000 }, outcome: { kind: 'done' }, streak };
  expect(due(state, new Map([[subjectOf(step), last]]))).toHaveLength(count);
});
