// A removal as it is carried out: how it is watched, and that it is stopped when an operator cancels it or when files cannot be
// moved.
import { describe, expect, test } from 'vitest';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import { ordered, removalApproved, run } from '../../../support/plans/removal-in-flight.ts';
import { apply, finishRebalances, stateOf } from '../../../support/plans/simulated-pool.ts';
import { taskOn } from '../../../support/reports/section-changes.ts';

describe('a plan', () => {
  test('begins, waits for as long as files move, looks through the bricks, and takes them out', () => {
    const pool = removalApproved();
    const waiting = run(pool, 100, 60_000);
    expect(waiting.steps[1]?.message).toBe('files of vol1 are being moved on gluster1 and gluster2');
    finishRebalances(pool);
    expect(run(pool, 10).status).toBe('done');
    expect(ordered(pool)).toEqual([
      'record-files',
      'remove-brick-start',
      'verify-files',
      'check-emptied',
      'check-emptied',
      'remove-brick-commit',
      'check-emptied',
      'check-emptied',
    ]);
    expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(2);
  });

  test('that is cancelled is stopped first, and frees the pool', () => {
    const pool = removalApproved();
    run(pool, 3);
    const change = cancelPlan(stateOf(pool), recordOf(pool).plan.id, 'ann', pool.now);
    if (!change.ok) throw new Error(change.sentence);
    expect(change.record.status).toBe('stopping');
    pool.memory = { ...pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
    expect(run(pool, 5)).toMatchObject({ status: 'cancelled', message: 'cancelled by ann' });
    expect(ordered(pool)).toEqual([
      'record-files',
      'remove-brick-start',
      'remove-brick-stop',
      'verify-files',
    ]);
    expect(pool.cluster.volumes.vol1?.bricks).toHaveLength(4);
  });

  test('that is cancelled while its first order is lost waits for that to end', () => {
    const pool = removalApproved();
    pool.interfere = ({ step }) => (step.kind === 'remove-brick-start' ? 'lost' : undefined);
    run(pool, 2);
    const change = cancelPlan(stateOf(pool), recordOf(pool).plan.id, 'ann', pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
    expect(run(pool, 20).status).toBe('stopping');
    expect(run(pool, 200, 5000).status).toBe('cancelled');
    expect(ordered(pool)).toEqual(['record-files', 'remove-brick-start', 'verify-files']);
  });

  test('whose files cannot all be moved is stopped, and has failed with the reason', () => {
    const pool = removalApproved();
    run(pool, 2);
    pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-9', status: 'completed', failures: 2 };
    expect(run(pool, 5)).toMatchObject({
      status: 'failed',
      message:
        'some files of vol1 could not be moved from gluster1 and gluster2: their names are in /var/log/glusterfs/vol1-rebalance.log there; if it says "busy", stop the programs that use them',
    });
    expect(ordered(pool)).toEqual([
      'record-files',
      'remove-brick-start',
      'remove-brick-stop',
      'verify-files',
    ]);
  });

  test.each(['done', 'unknown', 'lost'] as const)(
    'whose removal an operator stops has failed and starts no other, if the result of its order is %s',
    (result) => {
      const pool = removalApproved();
      pool.interfere = (order) => {
        if (order.step.kind !== 'remove-brick-start') return undefined;
        if (result !== 'done') apply(pool, order);
        return result;
      };
      run(pool, 10);
      Object.assign(pool.cluster.volumes.vol1!, { rebalance: { status: 'failed' }, leaving: [] });
      expect(run(pool, 400, 5000)).toMatchObject({
        status: 'failed',
        message: 'the task that GlusterFS had started was stopped by an operator or another program',
      });
      expect(ordered(pool)).toEqual(['record-files', 'remove-brick-start', 'verify-files']);
    },
  );

  test.each([{ status: 'unknown' }, { status: 'not-started' }] as const)(
    'goes on when one of two servers reports no task any more, and its status is $status',
    ({ status }) => {
      const pool = removalApproved();
      run(pool, 10);
      const change = taskOn('gluster2', { taskId: null, status });
      const waiting = run(pool, 10, 30_000, { change });
      expect(waiting.steps[1]?.message).toBe('no data about the removal of bricks from gluster2');
      finishRebalances(pool);
      expect(run(pool, 10).status).toBe('done');
      expect(ordered(pool).filter((kind) => kind === 'remove-brick-start')).toHaveLength(1);
    },
  );

  test('begins although one of its servers still shows an older rebalance than the other', () => {
    const pool = removalApproved();
    pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-new', status: 'completed' };
    run(pool, 3, 1000, { change: taskOn('gluster2', { taskId: 'task-old' }) });
    expect(ordered(pool)).toEqual(['record-files', 'remove-brick-start']);
    finishRebalances(pool);
    expect(run(pool, 10).status).toBe('done');
  });

  test('that finds a file left is stopped', () => {
    const pool = removalApproved();
    pool.interfere = ({ step }) => (step.kind === 'check-emptied' ? 'failed' : undefined);
    run(pool, 2);
    finishRebalances(pool);
    expect(run(pool, 6).status).toBe('failed');
    expect(ordered(pool)).toEqual([
      'record-files',
      'remove-brick-start',
      'verify-files',
      'check-emptied',
      'remove-brick-stop',
    ]);
  });

  test('cannot be cancelled while the bricks are being taken out', () => {
    const pool = removalApproved();
    pool.interfere = ({ step }) => (step.kind === 'remove-brick-commit' ? 'lost' : undefined);
    run(pool, 2);
    finishRebalances(pool);
    run(pool, 5);
    expect(cancelPlan(stateOf(pool), recordOf(pool).plan.id, 'ann', pool.now)).toMatchObject({
      ok: false,
      sentence: expect.stringMatching(/remove-brick-commit was ordered/),
    });
  });
});
