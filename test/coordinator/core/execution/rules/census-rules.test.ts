// The verification of a removal: its rounds, the changelog, and what follows from each result.
import { expect, test } from 'vitest';
import { isChangingPool } from '../../../../../coordinator/core/execution/concurrent-plans.ts';
import { resumePlan } from '../../../../../coordinator/core/execution/pause-plan.ts';
import { checkCensus } from '../../../../../coordinator/core/plans/checks/check-move.ts';
import { currentRisks } from '../../../../../coordinator/core/plans/risks/find-risks.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import { dayMs } from '../../../../../shared/lib/time.ts';
import type { PlanStatus } from '../../../../../shared/model/plan/plan.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import { changelogOption } from '../../../../../shared/model/volume/changelog.ts';
import { verifiedRemoval } from '../../../../support/plans/census-in-flight.ts';
import { recordOf } from '../../../../support/plans/plan-in-flight.ts';
import { cancel, ordered, removalApproved } from '../../../../support/plans/removal-in-flight.ts';
import { type SimulatedPool, stateOf } from '../../../../support/plans/simulated-pool.ts';
import { cleanComparison } from '../../../../support/reports/comparisons.ts';
import { gluster } from '../../../../support/reports/section-changes.ts';

const one = { count: 1, examples: ['a'] };
const loss = { compare: { comparison: { ...cleanComparison, lost: one } } };
const slow = () => verifiedRemoval({ after: { done: ['open', 'before'], running: 'after' } });
const changelogOf = (pool: SimulatedPool) => pool.cluster.volumes.vol1?.options?.[changelogOption];

function setStatus(pool: SimulatedPool, status: PlanStatus): void {
  const record = recordOf(pool);
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, { ...record, status }]]) };
}

test('one brick of each subvolume is listed, all changelogs are read afterwards, and nothing is left', () => {
  const { pool, tasks, run } = verifiedRemoval();
  const { status, steps } = run();
  expect(status).toBe('done');
  expect(steps[2]?.message).toBe('verified 100 names, but no content: none is lost, doubled or changed');
  const rounds = Object.entries({ open: 4, before: 2, after: 2, changes: 4, compare: 1, close: 4 });
  expect(tasks.map(({ task }) => task)).toEqual(rounds.flatMap(([task, count]) => Array(count).fill(task)));
  expect(tasks.flatMap(({ sources = [] }) => sources.map(({ isLeaving }) => isLeaving))).toEqual([
    false,
    false,
    true,
    true,
  ]);
  expect(changelogOf(pool)).toBe('off');
});

test('a changelog that was on stays on', () => {
  const { pool, run } = verifiedRemoval();
  pool.cluster.volumes.vol1!.options![changelogOption] = 'on';
  expect(run().status).toBe('done');
  expect(ordered(pool)).not.toContain('verify-files');
});

test.each([
  ['a lost name', loss],
  ['a doubtful deletion', { compare: { comparison: { ...cleanComparison, doubtful: one } } }],
])('after %s, the removal is not committed, and cannot be resumed', (_, results) => {
  const { pool, run } = verifiedRemoval(results);
  expect(run()).toMatchObject({ status: 'paused', message: expect.stringContaining('mortar plan cancel') });
  expect(JSON.stringify(resumePlan(stateOf(pool), recordOf(pool).plan.id))).toContain('removes no bricks');
  expect(ordered(pool)).toEqual(['record-files', 'remove-brick-start', 'verify-files']);
});

test.each([
  ['a list that has failed', { before: { problem: 'no space' } }],
  ['a forgotten list', { after: { done: [] } }],
])('after %s, the removal is committed only if an operator resumes it', (_, results) => {
  const { pool, run } = verifiedRemoval(results);
  expect(run()).toMatchObject({ status: 'paused', message: expect.stringContaining('mortar plan resume') });
  expect(ordered(pool)).toEqual(['record-files', 'remove-brick-start', 'verify-files']);
  expect(resumePlan(stateOf(pool), recordOf(pool).plan.id)).toMatchObject({ record: { status: 'running' } });
  setStatus(pool, 'running');
  expect(run().status).toBe('done');
});

test('the end of an earlier pause accepts no loss', () => {
  const { pool, run } = verifiedRemoval(loss);
  for (let turn = 0; turn < 30 && changelogOf(pool) !== 'off'; turn += 1) run(1);
  setStatus(pool, 'paused');
  run(3);
  setStatus(pool, 'running');
  expect(run(3).status).toBe('paused');
  cancel(pool);
  expect(run().status).toBe('cancelled');
  expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(4);
});

test('a list may take days, and holds back no other plan', () => {
  const { pool, spec, run } = slow();
  run();
  pool.now += 2 * dayMs;
  const [record, state] = [run(2), stateOf(pool, spec)];
  expect(record.steps[2]?.message).toMatch(/^listing the files on gluster1:/);
  expect(isChangingPool(state, viewCluster(state, pool.now), record)).toBe(false);
});

test.each([
  ['is cancelled', cancel, 'verify-files'],
  ['has failed to stop', (pool: SimulatedPool) => setStatus(pool, 'failed'), 'set-option'],
])('the changelog and the lists end if the plan %s', (_, end, last) => {
  const { pool, tasks, run } = slow();
  run();
  end(pool);
  run();
  expect([ordered(pool).at(-1), changelogOf(pool)]).toEqual([last, 'off']);
  expect(tasks.filter(({ task }) => task === 'close')).toHaveLength(4);
});

test('a plan without a census says that nothing is verified, also after the option is reset', () => {
  const options = { 'cluster.lookup-optimize': 'off', 'changelog.encoding': 'binary' };
  const binary = gluster(({ volumes }) => ({ volumes: volumes.map((volume) => ({ ...volume, options })) }));
  const change = (report: Report) => ({
    ...report,
    sections: { ...report.sections, ...binary(report.sections) },
  });
  const { plan } = recordOf(removalApproved({ change }));
  const risk = (advice: string) => ({
    code: 'move-unverified',
    sentence: `nothing is verified, so lost files of vol1 go unnoticed: ${advice}request a new plan`,
  });
  expect(plan.risks).toContainEqual(risk('reset changelog.encoding, then '));
  const { pool, spec } = verifiedRemoval();
  const state = stateOf(pool, spec);
  expect(currentRisks(plan, viewCluster(state, pool.now), state)).toContainEqual(risk(''));
  expect(recordOf(pool).plan.risks?.map(({ code }) => code)).not.toContain('move-unverified');
});

test('the risks name the bricks without wsync', () => {
  const pool = removalApproved({
    change: (report) =>
      report.server === 'gluster1'
        ? JSON.parse(JSON.stringify(report).replaceAll('"options":[', '$&"wsync",'))
        : report,
  });
  expect(recordOf(pool).plan.risks?.find(({ code }) => code === 'wsync-missing')?.sentence).toMatch(
    /missing on gluster2:\S+vol1-1 and gluster2:\S+vol1-2$/,
  );
});

test.each([0, 1, 2])('a plan without its step %i is refused', (index) => {
  const { plan } = recordOf(verifiedRemoval().pool);
  expect(checkCensus({ ...plan, steps: plan.steps.toSpliced(index, 1) })).toHaveLength(1);
});
