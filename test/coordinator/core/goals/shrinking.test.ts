// A shrink as it is carried out: how it is watched, repeated and stopped.

import { describe, expect, test } from 'vitest';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { onServer } from '../../../support/clusters/cluster-builder.ts';
import { recordOf } from '../../../support/plans/plan-in-flight.ts';
import {
  cancel,
  commitOrdered,
  ordered,
  removalApproved,
  run,
  wide,
} from '../../../support/plans/removal-in-flight.ts';
import { answer, finishRebalances, stateOf } from '../../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../../support/reports/moves.ts';
import { gluster } from '../../../support/reports/section-changes.ts';

describe('a plan', () => {
  test('begins, waits for as long as files move, looks through the bricks, and takes them out', () => {
    const pool = removalApproved();
    run(pool, 2);
    changeMoves(pool.cluster, { message: 'waiting for 1 open file (/log)' });
    const waiting = run(pool, 10, 3_600_000);
    expect(waiting.steps[1]?.message).toBe('moved 0 files (0 B) so far; waiting for 1 open file (/log)');
    finishRebalances(pool);
    expect(run(pool, 10).status).toBe('done');
    expect(ordered(pool)).toEqual([
      'remove-brick-start',
      'rebalance',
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
    expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance', 'stop-moves', 'remove-brick-stop']);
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
    expect(ordered(pool)).toEqual(['remove-brick-start']);
  });

  test('whose files cannot all be moved is stopped, and has failed with the reason', () => {
    const pool = removalApproved();
    run(pool, 2);
    changeMoves(pool.cluster, { status: 'failed', message: '1 file is too large (/big)' });
    expect(run(pool, 5)).toMatchObject({ status: 'failed', message: expect.stringContaining('(/big)') });
    expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance', 'remove-brick-stop']);
    expect(pool.cluster.volumes.vol1).toMatchObject({ leaving: [], bricks: { length: 4 } });
  });

  test('keeps the mark while its files still move', () => {
    const pool = removalApproved();
    run(pool, 2);
    pool.interfere = ({ step }) => (step.kind === 'stop-moves' ? 'failed' : undefined);
    cancel(pool);
    expect(run(pool, 5).steps.at(-1)?.message).toBe('waiting: gluster1 is still moving files of vol1');
    changeMoves(pool.cluster, { status: 'stopped' });
    run(pool, 3);
    expect(ordered(pool).slice(2)).toEqual(['stop-moves', 'remove-brick-stop']);
  });

  test('continues its moves although its own removal is open, but not beside that of other bricks', () => {
    const pool = removalApproved();
    run(pool, 2);
    changeMoves(pool.cluster, { status: 'stopped' });
    const leaving = pool.cluster.volumes.vol1!.leaving!;
    leaving.push('gluster1:b1/vol1-1');
    expect(run(pool, 10, 60_000).steps[1]?.message).toMatch(
      /^waiting: the removal of gluster1:\S+vol1-1 was started/,
    );
    leaving.pop();
    run(pool, 2);
    expect(ordered(pool)).toEqual(['remove-brick-start', 'rebalance', 'rebalance']);
  });

  /** Each move takes 100 bytes, and the first `count` searches find a file. */
  function findingFiles(count: number) {
    const pool = removalApproved();
    let searches = 0;
    pool.interfere = ({ step }) =>
      step.kind === 'check-emptied' && ++searches <= count ? 'failed' : undefined;
    for (let turn = 0; turn < 20; turn += 1) {
      run(pool, 1);
      changeMoves(pool.cluster, { status: 'done', bytes: 100 });
    }
    const moves = pool.orders.flatMap(({ step }) => (step.kind === 'rebalance' ? step.move : []));
    return { pool, record: recordOf(pool), moves: new Set(moves).size };
  }

  test('that finds a file left empties the subvolume again, by a move with another ID', () => {
    const { pool, record, moves } = findingFiles(1);
    expect([record.status, moves, record.steps[1]?.movedBytes]).toEqual(['done', 2, 200]);
    expect(ordered(pool).slice(1, 7)).toEqual([
      ...['rebalance', 'check-emptied', 'rebalance'],
      ...['check-emptied', 'check-emptied', 'remove-brick-commit'],
    ]);
  });

  test('that finds a file after every move is stopped', () => {
    const { pool, record, moves } = findingFiles(Infinity);
    expect([record.status, moves, ordered(pool).at(-1)]).toEqual(['failed', 4, 'remove-brick-stop']);
    expect(ordered(pool)).not.toContain('remove-brick-commit');
  });

  test('whose commit has left the mark orders it again, without a search of bricks that are gone', () => {
    const pool = commitOrdered();
    Object.assign(pool.cluster.volumes.vol1!, { bricks: wide.volumes.vol1!.bricks.slice(0, 2), leaving: [] });
    answer(pool, 'busy');
    const before = ordered(pool).length;
    expect(run(pool, 10).status).toBe('done');
    expect(ordered(pool).slice(before)).toEqual(['remove-brick-commit', 'check-emptied', 'check-emptied']);
    expect(pool.cluster.volumes.vol1?.options).toMatchObject({ 'user.mortar-leaving': 'none' });
  });

  test('waits while an interrupted move is not settled', () => {
    const pool = removalApproved();
    const { volumeId } = recordOf(pool).plan.steps[0] as StepOf<'remove-brick-start'>;
    const change = onServer(
      'gluster2',
      gluster(() => ({ unsettledMoves: [{ volumeId, message: 'a brick is down' }] })),
    );
    expect(run(pool, 3, 1000, { change }).steps[0]?.message).toBe(
      'waiting: an interrupted move of a file of vol1 is not settled yet on gluster2',
    );
    run(pool, 1);
    expect(ordered(pool)).toEqual(['remove-brick-start']);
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
