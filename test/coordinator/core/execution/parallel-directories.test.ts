// The directories of new bricks are created at the same time, and add-brick waits for all of them.
import { expect, test } from 'vitest';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { ordersToSend } from '../../../../coordinator/core/execution/orders-to-send.ts';
import { assert } from '../../../../shared/lib/assert.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import { alikeServers, autoPolicy, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { fillingCluster, policies, recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  activate,
  answer,
  createPool,
  runToEnd,
  type SimulatedPool,
  stateOf,
} from '../../../support/plans/simulated-pool.ts';

/** An expansion whose two directories were ordered, with these results. Later orders succeed. */
function ordered(...results: ReturnType<SimulatedPool['interfere']>[]): SimulatedPool {
  const pool = createPool(fillingCluster);
  pool.interfere = () => results.shift();
  activate(pool, { policies });
  return pool;
}

const statusesOf = (pool: SimulatedPool) => recordOf(pool).steps.map(({ status }) => status);

test('all servers get their order at once, and add-brick follows in the next activation', () => {
  const pool = ordered('done', 'done');
  expect(pool.orders.map(({ server }) => server)).toEqual(['gluster1', 'gluster2']);
  expect(activate(pool, { policies }).orders.map(({ step }) => step.kind)).toEqual(['add-brick']);
});

test('add-brick waits for the slowest server, and the plan shows which one that is', () => {
  const pool = ordered('lost', 'done');
  expect(activate(pool, { policies }).orders).toEqual([]);
  expect(statusesOf(pool)).toEqual(['ordered', 'done', 'waiting', 'waiting', 'waiting']);
});

test('the error of a directory is shown while an earlier one is still awaited', () => {
  const pool = ordered('lost', 'failed');
  activate(pool, { policies });
  expect(recordOf(pool).steps[1]?.message).toBe("Gluster's words for failed");
  expect(activate(pool, { policies }).plans).toEqual([]);
});

test('at most 32 directories are ordered at once', () => {
  const servers = alikeServers(40, { b1: { freePercent: 12 }, b2: {} });
  const bricks = Object.keys(servers).map((server) => `${server}:b1/vol1`);
  const pool = createPool({ servers, volumes: { vol1: { kind: 'distribute', bricks } } });
  const vol1 = { ...autoPolicy, target: { freePercent: 55 } };
  expect(activate(pool, { policies: { vol1 } }).orders).toHaveLength(32);
});

test('a server with two new bricks gets one order at a time', () => {
  const servers = alikeServers(2, { b1: { freePercent: 12 }, b2: {}, b3: {} });
  const pool = createPool({ ...fillingCluster, servers });
  const vol1 = { ...autoPolicy, target: { freePercent: 60 } };
  const nextSteps = () => activate(pool, { policies: { vol1 } }).orders.map(({ stepIndex }) => stepIndex);
  expect([nextSteps(), nextSteps(), nextSteps()]).toEqual([[0, 1], [2, 3], [4]]);
});

test('only the directory that was refused is ordered again', () => {
  const pool = ordered('done', 'refused');
  const { status, steps } = runToEnd(pool, { policies });
  expect([status, ...steps.map(({ attempts }) => attempts)]).toEqual(['done', 1, 2, 1, 1, 1]);
});

test.each([
  ['failed', 'done'],
  ['done', 'failed'],
  ['failed', 'failed'],
] as const)('the plan fails before add-brick if the directories are %s and %s', (...results) => {
  const pool = ordered(...results);
  expect(runToEnd(pool, { policies }).status).toBe('failed');
  expect(statusesOf(pool)).toEqual([...results, 'waiting', 'waiting', 'waiting']);
});

test('a failed plan does not show a withdrawn directory as in progress', () => {
  const pool = ordered('failed', 'refused');
  runToEnd(pool, { policies });
  expect(statusesOf(pool)).toEqual(['failed', 'waiting', 'waiting', 'waiting', 'waiting']);
});

test('directories that a restart has withdrawn are ordered together after one delay', () => {
  const pool = ordered('refused', 'refused');
  expect(activate(pool, { policies, epoch: 2 }).orders).toEqual([]);
  pool.now += 1500;
  expect(activate(pool, { policies, epoch: 2 }).orders).toHaveLength(2);
});

test.each<[string, StateSpec, string[]]>([
  ['an offline server gets no order', { silentMs: { gluster2: 100_000 } }, ['gluster1']],
  ['a frozen cluster gets no order', { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } }, []],
])('%s', (_, spec, servers) => {
  const pool = ordered('refused', 'refused');
  activate(pool, { policies });
  pool.now += 1500;
  expect(activate(pool, { policies, ...spec }).orders.map(({ server }) => server)).toEqual(servers);
});

test('a failed plan ends only after its other orders have ended', () => {
  const pool = ordered('failed', 'lost');
  activate(pool, { policies });
  expect(recordOf(pool).status).toBe('stopping');
  answer(pool, 'done');
  expect(runToEnd(pool, { policies }).status).toBe('failed');
  expect(statusesOf(pool)).toEqual(['failed', 'done', 'waiting', 'waiting', 'waiting']);
});

test('a cancelled plan stops sending all its orders', () => {
  const pool = ordered('lost', 'lost');
  const wanted = () => ordersToSend(stateOf(pool)).filter(({ isWithdrawn }) => !isWithdrawn);
  expect(wanted()).toHaveLength(2);
  const { id } = recordOf(pool).plan;
  const change = cancelPlan(stateOf(pool), id, 'ada', pool.now);
  assert(change.ok, 'the plan can be cancelled');
  pool.memory = { ...pool.memory, plans: new Map([[id, change.record]]) };
  expect(activate(pool, { policies }).orders).toEqual([]);
  expect(wanted()).toEqual([]);
});
