// When a brick is asked to count its waste.
import { expect, test } from 'vitest';
import { dueCounts } from '../../../../coordinator/core/chores/count-waste.ts';
import { type Chore, subjectOf } from '../../../../coordinator/core/cluster/chore.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

function uncounted(report: Report): Report {
  const { bricks } = report.sections;
  if (bricks.kind !== 'seen') return report;
  const value = bricks.value.map((brick) => ({ ...brick, waste: {} }));
  return { ...report, sections: { ...report.sections, bricks: { ...bricks, value } } };
}

test.each([
  { isRetry: false, minutes: 2, due: 2 },
  { isRetry: true, minutes: 2, due: 0 },
  { isRetry: true, minutes: 60, due: 2 },
])('a refused count is repeated soon only once: %o', ({ isRetry, minutes, due }) => {
  const crossedSince = new Map([['vol1', 0]]) as unknown as State['crossedSince'];
  const state = buildState(cluster(12), { now: morning, change: uncounted, rest: { crossedSince } });
  const view = viewCluster(state, morning);
  const chores = dueCounts(state, view, new Map()).map((step) => {
    const order = { step: { ...step, askedAt: morning - minutes * minuteMs } };
    return [subjectOf(step), { order, outcome: { kind: 'refused' }, isRetry } as Chore] as const;
  });
  expect(chores).toHaveLength(2);
  expect(dueCounts(state, view, new Map(chores))).toHaveLength(due);
});

const cleanSince = (minutes: number) => counted(0, 0, 'orphans', morning - minutes * minuteMs);

function dueWith(fields: Partial<Brick>, rest: Partial<State> = {}): number {
  const state = stateOf(cluster(12), fields, rest);
  return dueCounts(state, viewCluster(state, morning), new Map()).length;
}

test('a low volume without waste counts again after five minutes', () => {
  expect([4, 5].map((minutes) => dueWith({ waste: cleanSince(minutes) }))).toEqual([0, 2]);
});

test('a request for the usage has any volume counted once', () => {
  const usageRefresh = { askedAt: morning - 2 * minuteMs, isRunning: false };
  const dueAfter = (waste: Brick['waste'] & {}) =>
    dueWith({ waste, usageRefresh }, { crossedSince: new Map() });
  expect([{}, cleanSince(3), cleanSince(1)].map(dueAfter)).toEqual([2, 2, 0]);
});
