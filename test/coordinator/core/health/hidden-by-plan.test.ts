// A plan hides the findings that it causes, but only while it makes progress.
import { describe, expect, test } from 'vitest';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { onServer, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { bricksOn, quiet } from '../../../support/plans/replacement-cases.ts';
import { dispersed, half, run, started } from '../../../support/plans/running-replacement.ts';
import { activate, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';
import { gluster, withUnfilled } from '../../../support/reports/section-changes.ts';
import { all } from './cause-states.ts';

const codesIn = (pool: SimulatedPool, spec: StateSpec) =>
  activate(pool, { ...quiet, ...spec }).findings.map(({ code }) => code);

test('a new brick that stays empty is a finding after five minutes', () => {
  const pool = started(dispersed);
  const empty = { change: withUnfilled('gluster3') };
  run(pool, 3);
  expect(codesIn(pool, empty)).not.toContain('brick-not-healed');
  pool.now += 5 * minuteMs;
  expect(codesIn(pool, empty)).toContain('brick-not-healed');
});

const otherVersion = onServer(
  'gluster1',
  gluster(({ volumes }) => ({ volumes: volumes.map((volume) => ({ ...volume, version: 99 })) })),
);

describe.each([
  ['heals-waiting', bricksOn('gluster1', { pendingHeals: 2 })],
  ['volume-diverged', { change: otherVersion }],
])('%s', (code, spec) => {
  test.each([
    ['running', 0, false],
    ['running', minuteMs, true],
    ['paused', 0, true],
  ] as const)('beside a %s plan that has waited %i ms is shown: %s', (status, waitedMs, isShown) => {
    const pool = started();
    const record = run(pool, 5, half);
    const stalled = { since: pool.now - waitedMs, epoch: 1 };
    const steps = record.steps.map((progress) => ({ ...progress, stalled }));
    pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, { ...record, status, steps }]]) };
    const change = all(half.change!, spec.change!);
    expect(codesIn(pool, { change }).some((each) => each === code)).toBe(isShown);
  });
});

test('a paused plan hides different configurations while its order may be running', () => {
  const pool = started();
  const record = run(pool, 2);
  const plans = new Map([[record.plan.id, { ...record, status: 'paused' as const }]]);
  pool.memory = { ...pool.memory, plans, outcomes: new Map() };
  expect(codesIn(pool, { change: otherVersion })).not.toContain('volume-diverged');
});
