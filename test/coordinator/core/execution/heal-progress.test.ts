// When the heal of a plan counts as stuck, and what operators see then.
import { expect, test } from 'vitest';
import { progressOf } from '../../../../coordinator/core/execution/job-progress.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { onServer, type StateSpec } from '../../../support/cluster-builder.ts';
import { quiet } from '../../../support/replacement-cases.ts';
import { recordIn, run, started } from '../../../support/running-replacement.ts';
import { bricks } from '../../../support/section-changes.ts';
import { activate, type SimulatedPool, stateOf } from '../../../support/simulated-pool.ts';

interface Heal {
  pending?: number;
  files?: number;
  missingFiles?: number;
  /** Of the new brick's disk. */
  freePercent?: number;
  isFrozen?: boolean;
}

/** Lets five minutes pass, and returns what operators see of a heal in this state. */
function look(pool: SimulatedPool, heal: Heal = {}) {
  const { pending = 20, files = 600, missingFiles = 0, freePercent = 90, isFrozen = false } = heal;
  Object.assign(pool.cluster.servers.gluster3 ?? {}, { b2: { freePercent } });
  const onNew = bricks({ pendingHeals: 0, held: [files - missingFiles] });
  const onOthers = bricks({ pendingHeals: pending, held: [files] });
  const spec: StateSpec = {
    ...quiet,
    rest: { intent: { ...stateOf(pool).intent, isFrozen } },
    change: (report) => onServer(report.server, report.server === 'gluster3' ? onNew : onOthers)(report),
  };
  pool.now += 5 * minuteMs;
  run(pool, 2, spec);
  const codes = activate(pool, spec).findings.map(({ code }) => code);
  return {
    codes: codes.filter((code) => code === 'plan-stuck' || code === 'heals-waiting'),
    timeLeftMs: progressOf(recordIn(pool), viewCluster(stateOf(pool, spec), pool.now))?.timeLeftMs,
  };
}

function healForAnHour(healAt: (turn: number) => Heal) {
  const pool = started();
  run(pool, 2);
  return { pool, looks: Array.from({ length: 12 }, (_, turn) => look(pool, healAt(turn))) };
}

const advancing = { codes: [], timeLeftMs: expect.any(Number) };
const stuck = { codes: ['heals-waiting', 'plan-stuck'], timeLeftMs: null };

test.each<[string, (turn: number) => Heal]>([
  ['one large file is copied', (turn) => ({ freePercent: 90 - turn })],
  ['it finds more files', (turn) => ({ missingFiles: 100 - turn, pending: 1 + turn })],
  [
    'all files exist and get their content',
    (turn) => (turn === 0 ? { pending: 1, missingFiles: 9 } : { pending: 900 - turn }),
  ],
])('a heal makes progress while %s', (_, healAt) => {
  expect(healForAnHour(healAt).looks).toEqual(Array(12).fill(advancing));
});

test.each<[string, (turn: number) => Heal]>([
  ['nothing changes', () => ({})],
  ['clients add files', (turn) => ({ files: 600 + 10 * turn, missingFiles: -turn })],
  ['its figures rise and fall', (turn) => ({ pending: 20 + (turn % 2), freePercent: 90 - (turn % 2) })],
])('a heal is stuck if %s', (_, healAt) => {
  const { looks } = healForAnHour(healAt);
  expect([looks[5], looks[11]]).toEqual([advancing, stuck]);
});

test('a stuck heal continues, and its plan ends', () => {
  const { pool } = healForAnHour(() => ({}));
  expect(look(pool, { pending: 19 })).toEqual(advancing);
  expect(run(pool, 3).status).toBe('done');
});

test('a plan that an operator holds is not stuck', () => {
  const { pool } = healForAnHour(() => ({}));
  expect(look(pool, { isFrozen: true }).codes).toEqual(['heals-waiting']);
});

test('progress is stored at most once a minute', () => {
  const { pool } = healForAnHour((turn) => ({ pending: 90 - turn }));
  const { lastProgress } = recordIn(pool).steps[2] ?? {};
  pool.now -= 5 * minuteMs;
  look(pool, { pending: 1 });
  expect(recordIn(pool).steps[2]?.lastProgress).toEqual({ ...lastProgress, pending: 79 });
});
