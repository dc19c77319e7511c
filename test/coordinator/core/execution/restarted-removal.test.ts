// A removal whose task fails without a failed file is started again.
import { expect, test } from 'vitest';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import { answer, finishRebalances, type SimulatedPool } from '../../../support/plans/simulated-pool.ts';
import { interruptedOn } from '../../../support/reports/section-changes.ts';

const starts = (pool: SimulatedPool) => ordered(pool).filter((kind) => kind === 'remove-brick-start').length;
const setTask = (pool: SimulatedPool, rebalance: object, more = {}) =>
  Object.assign(pool.cluster.volumes.vol1!, { rebalance, ...more });
const kill = (pool: SimulatedPool) =>
  setTask(pool, { ...pool.cluster.volumes.vol1?.rebalance, status: 'failed' });

function killed(): SimulatedPool {
  const pool = removalApproved();
  run(pool, 3);
  kill(pool);
  return pool;
}

/** The second start is ordered, and has had no effect yet. */
function restartOrdered(): SimulatedPool {
  const pool = killed();
  pool.interfere = () => 'lost';
  run(pool, 50);
  pool.interfere = () => undefined;
  return pool;
}

const onSecond = (task: Partial<Volume['rebalance']>): StateSpec => ({
  change(report) {
    const copy = structuredClone(report);
    if (copy.server === 'gluster2') Object.assign(seen(copy.sections.gluster)!.volumes[0]!.rebalance, task);
    return copy;
  },
});

test.each([
  [2, 'done'],
  [3, 'failed'],
])('after %i failed tasks, the plan is %s', (kills, status) => {
  const pool = killed();
  for (let at = 0; at < kills; at += 1) {
    kill(pool);
    run(pool, 50);
  }
  finishRebalances(pool);
  expect([run(pool, 10).status, starts(pool)]).toEqual([status, 3]);
});

test('the restart waits for the other servers, and the plan shows the failure', () => {
  const { steps } = run(killed(), 60, 1000, onSecond({ status: 'started' }));
  expect(steps[1]).toMatchObject({ attempts: 1, message: expect.stringContaining('has failed on gluster1') });
});

test.each([
  [{}, 'running', 2],
  [{ problem: 'no disk' }, 'failed', 1],
  [{ halfMoved: { count: 1, examples: ['a'] } }, 'failed', 1],
])('after two hours with a search that reports %j, the plan is %s', (move, status, laterStarts) => {
  const pool = killed();
  expect([run(pool, 120, 60_000, { change: interruptedOn('gluster2', move) }).status, starts(pool)]).toEqual([
    status,
    1,
  ]);
  run(pool, 3);
  expect(starts(pool)).toBe(laterStarts);
});

test('the plan does not say that a server without a process moves files', () => {
  const { steps } = run(killed(), 3, 1000, onSecond({ status: 'started', isProcessGone: true }));
  expect(steps[1]?.message).toMatch(/^waiting for the process of the task on gluster2/);
});

test('a removal does not wait for the search while its volume is almost full', () => {
  const pool = killed();
  for (const disks of Object.values(pool.cluster.servers))
    for (const disk of Object.values(disks)) disk.freePercent = 2;
  expect(run(pool, 30, 10_000, { policies: {}, change: interruptedOn('gluster2') }).message).toMatch(
    /^given up because vol1 needs space now/,
  );
});

test('files that another server could not move end the plan', () => {
  const pool = killed();
  const { message } = run(pool, 60, 1000, onSecond({ status: 'completed', failures: 7 }));
  expect([message, starts(pool)]).toEqual([
    'some files of vol1 could not be moved from gluster2: their names are in /var/log/glusterfs/vol1-rebalance.log there; if it says "busy", stop the programs that use them',
    1,
  ]);
});

test.each([{}, { taskId: 'theirs', status: 'completed' }])(
  'an operator stops it before the restart, and leaves %j',
  (task) => {
    const pool = killed();
    run(pool, 3);
    setTask(pool, task, { leaving: [] });
    expect([run(pool, 60).status, ordered(pool)]).toEqual([
      'failed',
      ['record-files', 'remove-brick-start', 'verify-files'],
    ]);
  },
);

test('a restart is repeated if Gluster was busy after the stop', () => {
  const pool = restartOrdered();
  setTask(pool, {}, { leaving: [] });
  answer(pool, 'busy');
  expect([run(pool, 5).status, starts(pool)]).toEqual(['running', 3]);
});

test('the plan says so if the order has not restarted it', () => {
  const pool = restartOrdered();
  answer(pool, 'done');
  expect(run(pool, 40, 10_000)).toMatchObject({
    status: 'failed',
    message: expect.stringMatching(/stopped moving on gluster1.* has not started the move again/),
  });
});
