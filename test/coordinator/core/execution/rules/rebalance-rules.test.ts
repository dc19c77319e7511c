// When a fix-layout is over: by the reports of every server with a brick, and by a task of its own time.
import { expect, test } from 'vitest';
import { cancelPlan } from '../../../../../coordinator/core/execution/cancel-plan.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import type { Volume } from '../../../../../shared/model/volume/volume.ts';
import {
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../../support/clusters/cluster-builder.ts';
import {
  addBrick,
  advance,
  fillingCluster,
  fixLayout,
  policies,
  poolAt,
  recordOf,
} from '../../../../support/plans/plan-in-flight.ts';
import {
  activate,
  answer,
  apply,
  createPool,
  runToEnd,
  stateOf,
} from '../../../../support/plans/simulated-pool.ts';
import { gluster, taskOn } from '../../../../support/reports/section-changes.ts';

test('it is not over when Gluster has started it, but when every server with a brick has completed it', () => {
  const at = poolAt(fixLayout);
  expect(advance(at, 'done', 1000).record.status).toBe('running');
  apply(at.pool, at.order);
  const running = advance(at, 'done', 3_600_000);
  expect(running.record.steps[fixLayout]?.message).toBe(
    'the fix-layout of vol1 runs on gluster1 and gluster2',
  );
  expect(running.wakeAt).toBe(null);
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed', failures: 1 };
  const done = advance(at, 'done', 7_200_000);
  expect(done.record.steps[fixLayout]?.status).toBe('done');
  expect(done.record.steps[fixLayout]?.message).toBe(
    'completed with 1 failure on gluster1 and 1 failure on gluster2',
  );
});

const failure = 'the fix-layout of vol1 failed or was stopped on gluster1 and gluster2';

test('it ends the plan when an operator has stopped the task', () => {
  const at = poolAt(fixLayout);
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'stopped' };
  const { record } = advance(at, 'done', 60_000);
  expect(record.steps[fixLayout]).toMatchObject({ status: 'failed', message: failure });
  at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, record]]) };
  const ended = runToEnd(at.pool, { policies }, 1000);
  expect([ended.status, ended.message]).toEqual(['failed', failure]);
  expect(at.pool.orders.map(({ step }) => step.kind)).not.toContain('rebalance-stop');
});

test.each(['failed', 'fix-layout-failed'] as const)(
  'it is started again when the task is %s, and the third failure ends the plan',
  (status) => {
    const { pool } = poolAt(fixLayout);
    answer(pool, 'done');
    const volume = pool.cluster.volumes.vol1!;
    for (const task of ['task-1', 'task-2']) {
      volume.rebalance = { taskId: task, status };
      activate(pool, { policies });
      expect(recordOf(pool).steps[fixLayout]).toMatchObject({
        status: 'waiting',
        taskIdBefore: task,
        message: failure,
      });
      pool.now += 45_000;
      activate(pool, { policies });
      expect(pool.orders.at(-1)?.step).toMatchObject({ kind: 'fix-layout', taskIdBefore: task });
    }
    volume.rebalance = { taskId: 'task-3', status };
    activate(pool, { policies });
    expect(recordOf(pool)).toMatchObject({ status: 'stopping', message: failure });
    expect(runToEnd(pool, { policies })).toMatchObject({ status: 'failed', message: failure });
  },
);

test('it is stopped where it still runs, when the plan is given up', () => {
  const at = poolAt(fixLayout);
  apply(at.pool, at.order);
  const silent = { silentMs: { gluster2: 100_000 } };
  for (const minutes of [3, 33]) {
    const { record } = advance(at, 'done', minutes * 60_000, silent);
    at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, record]]) };
  }
  for (let transition = 0; transition < 5; transition += 1) {
    at.pool.now += 1000;
    activate(at.pool, { policies });
  }
  expect(recordOf(at.pool)).toMatchObject({
    status: 'failed',
    message: expect.stringMatching(/^given up after 30 min/),
  });
  expect(at.pool.orders.at(-1)?.step).toMatchObject({ kind: 'rebalance-stop', sparedTaskId: null });
});

test('a task that another program had begun before is not stopped with it', () => {
  const at = poolAt(fixLayout);
  const [record] = [...at.pool.memory.plans.values()];
  if (record === undefined) throw new Error('no plan');
  const steps = record.steps.with(fixLayout, { ...record.steps[fixLayout]!, taskIdBefore: 'theirs' });
  at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, { ...record, steps }]]) };
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'theirs', status: 'started' };
  const failed = advance(at, 'failed', 1000).record;
  at.pool.memory = { ...at.pool.memory, plans: new Map([[record.plan.id, failed]]) };
  for (let transition = 0; transition < 20; transition += 1) {
    at.pool.now += 60_000;
    activate(at.pool, { policies });
  }
  expect(recordOf(at.pool).status).toBe('failed');
  expect(at.pool.orders.map(({ step }) => step.kind)).not.toContain('rebalance-stop');
});

test('it is not started again while another server is still at the task that failed', () => {
  const { pool } = poolAt(fixLayout);
  answer(pool, 'done');
  pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-1', status: 'failed' };
  const change = taskOn('gluster2', { status: 'started' });
  for (let transition = 0; transition < 3; transition += 1) {
    activate(pool, { policies, change });
    pool.now += 45_000;
  }
  expect(recordOf(pool).steps[fixLayout]?.message).toBe(
    'waiting: a rebalance of vol1 is running on gluster2',
  );
  activate(pool, { policies });
  expect(recordOf(pool).steps[fixLayout]).toMatchObject({ status: 'ordered', attempts: 2 });
});

test('it is not taken for an older task that is completed', () => {
  const withOld: ClusterSpec = structuredClone(fillingCluster);
  withOld.volumes.vol1!.rebalance = { taskId: 'task-old', status: 'completed' };
  const pool = createPool(withOld);
  for (let transition = 0; transition < 5; transition += 1) activate(pool, { policies });
  expect(recordOf(pool).steps[fixLayout]?.status).toBe('ordered');
  expect(recordOf(pool).status).toBe('running');
});

test('it is not taken for a task that another program started while the plan was waiting for add-brick', () => {
  const pool = createPool(fillingCluster);
  pool.interfere = ({ step }) => (step.kind === 'add-brick' ? 'busy' : undefined);
  for (let transition = 0; transition < 2; transition += 1) activate(pool, { policies });
  expect(recordOf(pool).steps[addBrick]?.status).toBe('ordered');
  pool.interfere = () => undefined;
  pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-of-another', status: 'started' };
  for (let transition = 0; transition < 5; transition += 1) {
    pool.now += 2000;
    activate(pool, { policies });
  }
  expect(recordOf(pool).steps[addBrick]?.message).toBe('waiting: a rebalance of vol1 is running on gluster1');

  pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-of-another', status: 'completed' };
  expect(runToEnd(pool, { policies }).status).toBe('done');
  const [started] = pool.orders.filter(({ step }) => step.kind === 'fix-layout');
  expect(started?.step).toMatchObject({ taskIdBefore: 'task-of-another' });
  expect(pool.cluster.volumes.vol1!.rebalance.taskId).not.toBe('task-of-another');
});

test('it is not failed by a task that had failed before, on whichever server', () => {
  const withOld: ClusterSpec = structuredClone(fillingCluster);
  withOld.volumes.vol1!.rebalance = { taskId: 'task-old', status: 'completed' };
  const pool = createPool(withOld);
  const change = taskOn('gluster2', { taskId: 'task-older', status: 'failed' });
  for (let transition = 0; transition < 5; transition += 1) activate(pool, { policies, change });
  expect(recordOf(pool).steps[fixLayout]).toMatchObject({ status: 'ordered', taskIdBefore: 'task-old' });
});

test('it is not waited for on a server without a brick, which shows its task as not started for ever', () => {
  const at = poolAt(fixLayout);
  at.pool.cluster.servers.gluster3 = {};
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed' };
  const change = taskOn('gluster3', { status: 'not-started' });
  expect(advance(at, 'done', 60_000, { change }).record.steps[fixLayout]?.status).toBe('done');
});

test('it is over only when it is completed on both servers', () => {
  const at = poolAt(fixLayout);
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed' };
  const change = taskOn('gluster2', { status: 'started' });
  expect(advance(at, 'done', 60_000, { change }).record.steps[fixLayout]?.message).toBe(
    'the fix-layout of vol1 runs on gluster2',
  );
});

test.each<Partial<Volume['rebalance']>>([
  { status: 'not-started' },
  { taskId: null, status: 'not-started' },
  { taskId: 'task-old', status: 'completed' },
])('another task is started when a server shows $taskId $status long after the others are done', (behind) => {
  const { pool, order } = poolAt(fixLayout);
  answer(pool, 'done');
  pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed' };
  const spec = { policies, change: taskOn('gluster2', behind) };
  pool.now = order.deadline;
  activate(pool, spec);
  expect(recordOf(pool).steps[fixLayout]).toMatchObject({ status: 'ordered', attempts: 1 });
  pool.now = order.deadline + 10_001;
  activate(pool, spec);
  const message = 'the fix-layout of vol1 went on without gluster2';
  expect(recordOf(pool).steps[fixLayout]).toMatchObject({ status: 'waiting', message });
  pool.now += 45_000;
  activate(pool, spec);
  expect(pool.orders.at(-1)?.step).toMatchObject({ kind: 'fix-layout', taskIdBefore: 'task-9' });
});

test('it is not ordered while a new brick is not up, although heals may be pending', () => {
  const at = poolAt(addBrick);
  apply(at.pool, at.order);
  const onBricks = (over: { isUp?: boolean; pendingHeals?: number }) =>
    onServer('gluster2', ({ bricks }) => ({
      bricks: {
        kind: 'seen',
        seenAt: morning,
        value: seenValue(bricks).map((brick) => ({ ...brick, ...over })),
      },
    }));
  const down = advance(at, 'done', 1000, { change: onBricks({ isUp: false }) });
  expect(down.orders).toEqual([]);
  expect(down.record.steps[fixLayout]?.message).toMatch(/^waiting: .* are down$/);
  expect(advance(at, 'done', 1000, { change: onBricks({ pendingHeals: 9 }) }).orders).toHaveLength(1);
});

test('it is not over while a server with a brick cannot see its glusterd', () => {
  const at = poolAt(fixLayout);
  at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed' };
  const failed = {
    kind: 'failed' as const,
    failedAt: morning,
    code: 'command-timed-out',
    message: 'no answer',
    lastSeenAt: null,
  };
  const change = onServer('gluster2', () => ({ gluster: failed }));
  expect(advance(at, 'done', 60_000, { change }).record.status).toBe('running');
  expect(advance(at, 'done', 60_000).record.steps[fixLayout]?.status).toBe('done');
});

test.each<[string, StateSpec]>([
  ['is silent', { silentMs: { gluster2: 100_000 } }],
  ['does not tell how far it is', {}],
])('a cancelled plan waits while a server that may still be at the task %s', (_, gone) => {
  const pool = createPool(fillingCluster);
  const isOrdered = () => pool.orders.at(-1)?.step.kind === 'fix-layout';
  for (let second = 0; second < 60 && (second < 45 || !isOrdered()); second += 1) {
    activate(pool, { policies });
    pool.now += 1000;
  }
  expect(isOrdered()).toBe(true);
  const statusOn = (server: string): Volume['rebalance']['status'] =>
    server === 'gluster1' ? 'fix-layout-completed' : gone.silentMs === undefined ? 'unknown' : 'started';
  const partly: StateSpec = {
    policies,
    ...gone,
    change: (report: Report) => ({
      ...report,
      sections: {
        ...report.sections,
        ...gluster(({ volumes }) => ({
          volumes: volumes.map((volume) => ({
            ...volume,
            rebalance: { ...volume.rebalance, status: statusOn(report.server) },
          })),
        }))(report.sections),
      },
    }),
  };
  const { id } = recordOf(pool).plan;
  const cancelled = cancelPlan(stateOf(pool, partly), id, 'ann', pool.now);
  if (!cancelled.ok) throw new Error(cancelled.sentence);
  pool.memory = { ...pool.memory, plans: new Map([[id, cancelled.record]]) };
  for (let second = 0; second < 60; second += 1) {
    pool.now += 1000;
    activate(pool, partly);
  }
  expect(recordOf(pool).status).toBe('stopping');
  for (let second = 0; second < 60; second += 1) {
    pool.now += 1000;
    activate(pool, { policies });
  }
  expect(pool.orders.at(-1)?.step.kind).toBe('rebalance-stop');
  expect(recordOf(pool).status).toBe('cancelled');
});
