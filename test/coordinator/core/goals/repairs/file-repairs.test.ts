// The plans that repair files: their steps, their refusals, and that no deleted copy stays unhealed.
import { expect, test } from 'vitest';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import type { DamagedFile } from '../../../../../shared/model/report/damaged-files.ts';
import { buildState, onServer, type StateSpec } from '../../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import {
  activate,
  createPool,
  runToEnd,
  type SimulatedPool,
  stateOf,
} from '../../../../support/plans/simulated-pool.ts';
import { bricks, interruptedOn } from '../../../../support/reports/section-changes.ts';
import { clusterWith } from '../../health/finding-cases.ts';

const brick = 'gluster2:/bricks/b1/vol1-1';
const files = ['a\\012b', 'c'].map((path): DamagedFile => ({ sign: 'corrupt', path }));
const corruptOn = (server: string, corruptFiles = files) =>
  onServer(server, bricks({ hasCorruptFiles: true, corruptFiles }));
const change = corruptOn('gluster2');
const checks = ['check gluster1', 'check gluster3'];
const whole = [...checks, 'discard gluster2', 'heal gluster1'];

const stageOf = (step: Step): string => `${step.kind === 'repair-files' && step.stage} ${step.server}`;
const ordered = ({ orders }: SimulatedPool): string[] => orders.map(({ step }) => stageOf(step));

function approved(): SimulatedPool {
  const pool = createPool(clusterWith());
  const state = stateOf(pool, { change });
  const record = approveRepair(state, previewRepair(state, 'files-corrupt', brick));
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
  return pool;
}

function run(pool: SimulatedPool, turns: number): void {
  for (let turn = 0; turn < turns; turn += 1) {
    activate(pool, { change });
    pool.now += 1_000;
  }
}

test('a repair ends when the brick no longer reports the files', () => {
  const pool = approved();
  run(pool, 8);
  expect(ordered(pool)).toEqual(whole);
  expect([...pool.memory.plans.values()]).toMatchObject([{ status: 'running' }]);
  expect(runToEnd(pool).status).toBe('done');
});

test.each([
  ['check gluster3', checks],
  ['discard gluster2', whole],
])('after a failure of %s, only what may be deleted is healed', (failing, stages) => {
  const pool = approved();
  pool.interfere = ({ step }) => (stageOf(step) === failing ? 'failed' : undefined);
  expect(runToEnd(pool, { change }).status).toBe('failed');
  expect(ordered(pool)).toEqual(stages);
});

test('a plan ends if another copy is damaged after its check', () => {
  const pool = approved();
  run(pool, 2);
  const ended = runToEnd(pool, { change: (report) => corruptOn('gluster1')(change(report)) });
  expect(ended).toMatchObject({ status: 'failed', message: expect.stringContaining('no good copy') });
  expect(ordered(pool)).toEqual(checks);
});

test('deleting a copy is a risk', () => {
  expect([...approved().memory.plans.values()][0]?.plan.risks).toMatchObject([{ code: 'copies-discarded' }]);
});

test('old checks are repeated', () => {
  const pool = approved();
  run(pool, 2);
  pool.now += 600_000;
  run(pool, 8);
  expect(ordered(pool)).toEqual([...checks, ...whole]);
});

test.each<[string, NonNullable<StateSpec['change']>]>([
  ['also reports c', corruptOn('gluster3', files.slice(1))],
  ['does not list the files', corruptOn('gluster2', [])],
  ['is down', onServer('gluster3', bricks({ isUp: false }))],
  ['self-heal daemon', onServer('gluster1', bricks({ isHealDaemonDown: true }))],
])('no repair starts: %s', (why, more) => {
  const state = buildState(clusterWith(), { change: (report) => more(change(report)) });
  expect(() => approveRepair(state, previewRepair(state, 'files-corrupt', brick))).toThrow(why);
});

test('an only copy is not deleted', () => {
  const volumes = { vol1: { kind: 'distribute' as const, bricks: ['gluster2:b1/vol1-1'] } };
  const state = buildState({ ...clusterWith(), volumes }, { change });
  expect(previewRepair(state, 'files-corrupt', brick).decision.sentence).toContain('no other copy');
});

test('--path selects among the reported files', () => {
  const preview = (path: string) =>
    previewRepair(buildState(clusterWith(), { change }), 'files-corrupt', brick, { paths: [path] });
  expect(preview('/a\nb').plan?.steps[0]).toMatchObject({ files: [files[0]], isPartial: true });
  expect(preview('../c').decision.sentence).toContain('does not report ../c');
});

test('half-moved files of replicas take one step', () => {
  const found = interruptedOn('gluster2', {
    halfMoved: { count: 1, examples: ['a'] },
    damaged: [{ sign: 'half-moved', path: 'a' }],
  });
  const { plan } = previewRepair(buildState(clusterWith(), { change: found }), 'files-half-moved', brick);
  expect(plan?.steps.map(stageOf)).toEqual(['settle gluster2']);
});
