// When the heal of a plan counts as stuck, and what operators see then.
import { expect, test } from 'vitest';
import { progressOf } from '../../../../coordinator/core/execution/job-progress.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import { onServer, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { quiet } from '../../../support/plans/replacement-cases.ts';
import { recordIn, run, started } from '../../../support/plans/running-replacement.ts';
import { activate, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

interface Heal {
  pending?: number;
  files?: number;
  missingFiles?: number;
  /** Of the new brick's disk. */
  freePercent?: number;
  /** Marks of files that clients are writing. */
  inFlight?: number;
  isFrozen?: boolean;
  steadySince?: number;
}

/** Lets five minutes pass, and returns what operators see of a heal in this state. */
function look(pool: SimulatedPool, heal: Heal = {}) {
  const { pending = 20, files = 600, missingFiles = 0, freePercent = 90, inFlight = 0 } = heal;
  const { isFrozen = false, steadySince = 0 } = heal;
  Object.assign(pool.cluster.servers.gluster3 ?? {}, { b2: { freePercent } });
  const onNew = bricks({ pendingHeals: 0, held: [files - missingFiles] });
  const onOthers = bricks({ pendingHeals: pending + inFlight, lingeringHeals: pending, held: [files] });
  const spec: StateSpec = {
    ...quiet,
    rest: { steadySince, intent: { ...stateOf(pool).intent, isFrozen } },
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
  ['it catches up with new pending heals', (turn) => ({ pending: turn === 0 ? 20 : 900 - turn })],
  [
    'it continues after other data has left its disk',
    (turn) => ({ freePercent: turn === 0 ? 50 : 90 - turn }),
  ],
])('a heal makes progress while %s', (_, healAt) => {
  expect(healForAnHour(healAt).looks).toEqual(Array(12).fill(advancing));
});

test.each<[string, (turn: number) => Heal]>([
  ['nothing changes', () => ({})],
  [
    'clients add files, which the new brick reports first',
    (turn) => ({ files: 600 + 10 * turn, missingFiles: -turn }),
  ],
  ['its figures rise and fall', (turn) => ({ inFlight: turn % 2, freePercent: 90 - (turn % 2) / 2 })],
  ['clients add and delete files that cannot be healed', (turn) => ({ pending: 20 + (turn % 2) })],
  ['ever more heals are pending', (turn) => ({ pending: 20 + turn })],
  ['less than 64 MiB arrive', (turn) => ({ freePercent: 90 - turn / 1000 })],
])('a heal is stuck if %s', (_, healAt) => {
  const { looks } = healForAnHour(healAt);
  expect([looks[5], looks[11]]).toEqual([advancing, stuck]);
});

test('a stuck heal continues, and its plan ends', () => {
  const { pool } = healForAnHour(() => ({}));
  expect(look(pool, { pending: 19 })).toEqual(advancing);
  expect(run(pool, 3).status).toBe('done');
});

test.each<[string, (pool: SimulatedPool) => Heal]>([
  ['a change of the clock', ({ now }) => ({ steadySince: now })],
  ['more pending heals than agents count', () => ({ pending: 100_000 })],
])('the time starts again after %s', (_, healIn) => {
  const { pool } = healForAnHour(() => ({}));
  expect([look(pool, healIn(pool)), look(pool)]).toEqual([advancing, advancing]);
});

test('self-heal that is turned off is reported at once, and its time does not count', () => {
  const { pool } = healForAnHour((turn) => ({ pending: 31 - turn }));
  const setDaemon = (value: string) =>
    Object.assign(pool.cluster.volumes.vol1 ?? {}, { options: { 'cluster.self-heal-daemon': value } });
  setDaemon('off');
  for (let turn = 0; turn < 8; turn += 1) expect(look(pool).codes).toEqual(stuck.codes);
  setDaemon('on');
  expect(look(pool)).toEqual(advancing);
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
