// A plan in which 0.3.0 let GlusterFS move files is shown after the upgrade, and stopped if it is open.
import { Value } from 'typebox/value';
import { expect, test } from 'vitest';
import { hasLasted } from '../../../coordinator/core/health/follow-findings.ts';
import { untouchedStep } from '../../../coordinator/core/plans/propose-plan.ts';
import { upgradePlan } from '../../../coordinator/store/older-forms.ts';
import type { FindingCode } from '../../../shared/model/findings/finding.ts';
import { Mute } from '../../../shared/model/findings/mute.ts';
import { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { describeStep, type Step, type StepOf } from '../../../shared/model/plan/step.ts';
import { recordOf } from '../../support/plans/plan-in-flight.ts';
import { ordered, removalApproved, run } from '../../support/plans/removal-in-flight.ts';

const approved = recordOf(removalApproved());
const [start, , ...rest] = approved.plan.steps as [StepOf<'remove-brick-start'>, Step, ...Step[]];
const on = { server: start.server, volume: start.volume, volumeId: start.volumeId };
const limit = (value: string) => ({ kind: 'set-option', ...on, option: 'cluster.min-free-disk', value });
const [record, verify] = [
  { kind: 'record-files', ...on },
  { kind: 'verify-files', ...on },
];
const removal = [record, limit('1%'), { ...start, taskIdBefore: null }, verify, ...rest, limit('10%')];
const rebalance = [record, { kind: 'rebalance', ...on, taskIdBefore: null }, verify];
const message = 'an earlier version of Mortar planned this move without guards: request it again';

/** The first `count` of its steps are done. */
function stored(steps: object[], count: number, change: Partial<PlanRecord> = {}): PlanRecord {
  const progress = steps.map((_, at) =>
    at < count ? { ...untouchedStep, status: 'done' as const, attempts: 1 } : untouchedStep,
  );
  return { ...approved, plan: { ...approved.plan, steps: steps as Step[] }, steps: progress, ...change };
}

function upgraded(old: PlanRecord, volume: object) {
  const pool = removalApproved();
  const converted = upgradePlan(old);
  expect(Value.Check(PlanRecord, converted)).toBe(true);
  pool.memory = { ...pool.memory, plans: new Map([[old.plan.id, converted]]) };
  Object.assign(pool.cluster.volumes.vol1!, volume);
  return { ended: run(pool, 10), kinds: ordered(pool), volume: pool.cluster.volumes.vol1 };
}

const removing = {
  leaving: ['gluster1:b2/vol1-2', 'gluster2:b2/vol1-2'],
  options: { 'cluster.min-free-disk': '1%' },
};

test.each([
  ['its files have moved', 3, 'running'],
  ['it was paused for missing names', 4, 'paused'],
  ['only its commit is left', 6, 'running'],
] as const)('a removal is stopped, and its limit restored, if %s', (_, count, status) => {
  const { ended, kinds, volume } = upgraded(stored(removal, count, { status }), removing);
  expect([ended.status, ended.message, kinds]).toEqual([
    'failed',
    message,
    ['remove-brick-stop', 'set-option'],
  ]);
  expect(volume).toMatchObject({
    leaving: [],
    bricks: { length: 4 },
    options: { 'cluster.min-free-disk': '10%' },
  });
});

test('a removal that is committed goes on with its last searches', () => {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'];
  const { ended, kinds } = upgraded(stored(removal, 7), { bricks, options: removing.options });
  expect([ended.status, kinds]).toEqual(['done', ['check-emptied', 'check-emptied', 'set-option']]);
});

test('a removal that was being cancelled orders no step of its census', () => {
  const steps = [
    { ...start, kind: 'remove-brick-stop' },
    { ...verify, isSkipped: true },
  ] as Step[];
  const old = stored(removal, 3, { status: 'stopping', stop: { steps, ends: 'cancelled', beganAt: 0 } });
  const { ended, kinds } = upgraded(
    { ...old, steps: [...old.steps, untouchedStep, untouchedStep] },
    removing,
  );
  expect([ended.status, kinds]).toEqual(['cancelled', ['remove-brick-stop']]);
});

test('the task of a rebalance is stopped', () => {
  const old = stored(rebalance, 1);
  old.steps[1] = { ...untouchedStep, status: 'ordered', attempts: 1 };
  const { ended, kinds } = upgraded(old, { rebalance: { taskId: 'task-old', status: 'started' } });
  expect([ended.status, ended.message, kinds]).toEqual(['failed', message, ['rebalance-stop']]);
});

test.each([
  ['proposed', 'cancelled'],
  ['running', 'failed'],
] as const)('a plan that is %s and has not begun is %s', (status, end) => {
  expect(upgradePlan(stored(removal, 0, { status }))).toMatchObject({ status: end, message });
});

test('an ended plan keeps its progress and its verification, and its steps have words', () => {
  const old = stored(rebalance, 3, { status: 'done', endedAt: 1 });
  old.steps[2] = { ...old.steps[2]!, verification: { kind: 'failed', problem: 'no space' } };
  const converted = upgradePlan(old);
  expect(Value.Check(PlanRecord, converted)).toBe(true);
  expect({ ...converted, plan: old.plan }).toEqual(old);
  expect(converted.plan.steps.map(describeStep)).toEqual([
    'turn on the changelog of vol1, and list its files',
    'rebalance vol1: fix its layout and move files to emptier subvolumes',
    'verify the names in vol1, and restore the changelog setting of vol1',
  ]);
});

test('the code of a finding of the census can be in a mute and in the journal', () => {
  const code = 'files-lost' as FindingCode;
  expect(Value.Check(Mute, { code, subject: null, until: 1, reason: null, by: 'ann' })).toBe(true);
  expect(hasLasted(code, 0)).toBe(true);
});
