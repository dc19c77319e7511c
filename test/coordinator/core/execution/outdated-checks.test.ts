// A removal is committed only right after its bricks were found empty, and they are searched again afterwards.
import { expect, test } from 'vitest';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { cancel, ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';
import {
  activate,
  answer,
  finishRebalances,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';

const checks = ['check-emptied', 'check-emptied'];
const checked = ['remove-brick-start', 'rebalance', ...checks];
const brickDown = bricksOn('gluster1', { isUp: false });

/** The last check was ordered, and its result is not read yet. */
function checkedPool(): SimulatedPool {
  const pool = removalApproved();
  run(pool, 2);
  finishRebalances(pool);
  run(pool, 2);
  expect(ordered(pool)).toEqual(checked);
  return pool;
}

const { intent, epoch } = stateOf(removalApproved());
const restarted = { rest: { epoch: epoch + 1 } };
const frozen = { rest: { intent: { ...intent, isFrozen: true } } };

test.each<[string, number, StateSpec, StateSpec, string[]]>([
  ['no wait', 1_000, {}, {}, []],
  ['a short wait', 1_000, brickDown, {}, checks],
  ['a long wait for a brick', 60_000, brickDown, {}, checks],
  ['a freeze', 60_000, frozen, {}, checks],
  ['a restart of the coordinator', 1_000, restarted, restarted, checks],
])('the commit after %s', (_, waitMs, during, after, repeated) => {
  const pool = checkedPool();
  run(pool, 1, waitMs, during);
  expect(run(pool, 6, 1_000, after).status).toBe('done');
  expect(ordered(pool)).toEqual([...checked, ...repeated, 'remove-brick-commit', ...checks]);
});

test('a file that was created during the wait is moved first', () => {
  const pool = checkedPool();
  run(pool, 1, 60_000, brickDown);
  pool.interfere = ({ step }) => (step.kind === 'check-emptied' ? 'failed' : undefined);
  expect(run(pool, 6).status).toBe('running');
  expect(ordered(pool)).toEqual([...checked, 'check-emptied', 'rebalance']);
});

test('the removal is stopped if the commit has to wait after every check', () => {
  const pool = checkedPool();
  for (let round = 0; round < 20; round += 1) {
    run(pool, 1, 60_000, brickDown);
    run(pool, 2);
  }
  expect(run(pool, 3)).toMatchObject({
    status: 'failed',
    message: expect.stringMatching(/checked 20 times/),
  });
  expect(ordered(pool).slice(-2)).toEqual(['check-emptied', 'remove-brick-stop']);
});

test('a result that arrives late does not count', () => {
  const pool = checkedPool();
  pool.now += 300_000;
  const outcomes = new Map(pool.memory.outcomes);
  const { id } = pool.orders.at(-1)!;
  outcomes.set(id, { ...outcomes.get(id)!, beganAt: pool.now, endedAt: pool.now });
  pool.memory = { ...pool.memory, outcomes };
  run(pool, 6);
  expect(ordered(pool)).toEqual([...checked, ...checks, 'remove-brick-commit', ...checks]);
});

test('a wait between two checks outdates the first', () => {
  const pool = removalApproved();
  run(pool, 2);
  finishRebalances(pool);
  run(pool, 1);
  run(pool, 1, 60_000, frozen);
  run(pool, 8);
  expect(ordered(pool)).toEqual([...checked, ...checks, 'remove-brick-commit', ...checks]);
});

test('the plan can be cancelled during the repeated checks', () => {
  const pool = checkedPool();
  run(pool, 1, 60_000, brickDown);
  run(pool, 1);
  cancel(pool);
  expect(run(pool, 6).status).toBe('cancelled');
  expect(ordered(pool)).toEqual([...checked, 'check-emptied', 'remove-brick-stop']);
});

test('a file on a removed brick fails the plan, and nothing is stopped', () => {
  const pool = checkedPool();
  run(pool, 2);
  answer(pool, 'failed', 'a file is left');
  expect(run(pool, 6)).toMatchObject({ status: 'failed', message: expect.stringMatching(/a file is left/) });
  expect(ordered(pool)).toEqual([...checked, 'remove-brick-commit', 'check-emptied']);
  const finding = activate(pool).findings.find(({ code }) => code === 'plan-failed');
  expect(finding?.remedy).toMatch(/^Do not shrink the volume again/);
});

test('the search of a removed brick is repeated after a refusal', () => {
  const pool = checkedPool();
  run(pool, 2);
  answer(pool, 'refused', '/b is no brick of vol1');
  const { status, steps } = run(pool, 8);
  expect(status).toBe('done');
  expect(steps.at(-2)).toMatchObject({ attempts: 2, message: null });
});
