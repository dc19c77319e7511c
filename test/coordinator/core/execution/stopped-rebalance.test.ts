// A rebalance that an operator stops has no ID any more, like one that was never started.
import { expect, test } from 'vitest';
import { fixLayout, policies, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { activate, answer, runToEnd } from '../../../support/plans/simulated-pool.ts';
import { taskOn } from '../../../support/reports/section-changes.ts';

test('it is not started again when an operator has stopped the first task of the volume', () => {
  const { pool } = poolAt(fixLayout);
  answer(pool, 'done');
  expect(runToEnd(pool, { policies }, 1000).message).toMatch(/ was stopped by an operator /);
  expect(pool.orders.at(-1)).toMatchObject({ stepIndex: fixLayout, id: expect.stringMatching(/\.1$/) });
});

test('it is not taken for stopped by hand when its server reports nothing about it', () => {
  const { pool } = poolAt(fixLayout);
  answer(pool, 'done');
  pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'started' };
  const change = taskOn('gluster1', { taskId: null, status: 'unknown' });
  for (let transition = 0; transition < 10; transition += 1) {
    pool.now += 30_000;
    activate(pool, { policies, change });
  }
  expect(recordOf(pool)).toMatchObject({ status: 'running' });
  expect(recordOf(pool).steps[fixLayout]?.message).toBe('no data about the fix-layout of vol1 from gluster1');
  pool.cluster.volumes.vol1!.rebalance.status = 'completed';
  expect(runToEnd(pool, { policies }).status).toBe('done');
  expect(pool.orders.filter(({ step }) => step.kind === 'fix-layout')).toHaveLength(1);
});

test('it is started again when one server never had it, although the result of its order is unknown', () => {
  const { pool, order } = poolAt(fixLayout);
  answer(pool, 'unknown');
  const volume = pool.cluster.volumes.vol1!;
  volume.rebalance = { taskId: 'task-9', status: 'started' };
  const spec = { policies, change: taskOn('gluster2', { taskId: null, status: 'not-started' }) };
  activate(pool, spec);
  expect(recordOf(pool).steps[fixLayout]).toMatchObject({ status: 'ordered', hasBegun: true });
  volume.rebalance.status = 'completed';
  pool.now += 60_000;
  activate(pool, spec);
  expect(recordOf(pool)).toMatchObject({ status: 'running' });
  expect(recordOf(pool).steps[fixLayout]?.message).toBe('the fix-layout of vol1 has not begun on gluster2');
  pool.now = order.deadline + 10_001;
  activate(pool, spec);
  pool.now += 45_000;
  activate(pool, spec);
  expect(pool.orders.at(-1)?.step).toMatchObject({ kind: 'fix-layout', taskIdBefore: 'task-9' });
});

test('three tasks may fail, even if Gluster refused the first orders', () => {
  const { pool } = poolAt(fixLayout);
  pool.interfere = () => 'lost';
  const rest = () => {
    activate(pool, { policies });
    pool.now += 45_000;
    activate(pool, { policies });
  };
  for (let refusal = 0; refusal < 2; refusal += 1) {
    answer(pool, 'busy');
    rest();
  }
  const statuses = ['task-1', 'task-2', 'task-3'].map((taskId) => {
    answer(pool, 'done');
    pool.cluster.volumes.vol1!.rebalance = { taskId, status: 'failed' };
    rest();
    return recordOf(pool).steps[fixLayout]?.status;
  });
  expect(statuses).toEqual(['ordered', 'ordered', 'failed']);
});
