// A replacement as it is carried out: how it ends, and how a heal that is not over is never taken for one that is.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import { morning, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import {
  bricksOn,
  dead,
  planFor,
  quiet,
  third,
  withDeadDisk,
} from '../../../support/plans/replacement-cases.ts';
import {
  dispersed,
  half,
  holding,
  recordIn,
  run,
  started,
} from '../../../support/plans/running-replacement.ts';
import { answer, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';

describe('a plan', () => {
  test('is carried out in three steps, the heal last', () => {
    const pool = started();
    expect(run(pool, 6).status).toBe('done');
    expect(pool.orders.map(({ step }) => step.kind)).toEqual([
      'make-brick-directory',
      'replace-brick',
      'heal',
    ]);
    expect(pool.cluster.volumes.vol1?.bricks[2]).toBe('gluster3:b2/vol1-1');
  });

  test('is not done while the new brick holds less than the others, although nothing waits', () => {
    const pool = started();
    expect(run(pool, 20, half)).toMatchObject({ status: 'running' });
    expect(recordIn(pool).steps[2]?.message).toBe(
      'there are no pending heals, but gluster3:/bricks/b2/vol1-1 has less data than gluster1:/bricks/b1/vol1-1 and gluster2:/bricks/b1/vol1-1',
    );
    expect(run(pool, 2).status).toBe('done');
  });

  test.each([
    ['as much', [40, 160, 640], true],
    ['as much but for files in flight', [39, 155, 625], true],
    ['less, of which more parts were counted', [20, 80, 320, 1280], false],
    ['nothing', [0, 0, 0, 0, 0], false],
  ])('with a brick that holds %s', (_, held, isDone) => {
    const pool = started();
    const { status } = run(pool, 8, holding({ gluster1: [40, 160, 640], gluster3: held }));
    expect(status).toBe(isDone ? 'done' : 'running');
  });

  test('waits while entries wait in the index, and while a brick is not seen', () => {
    const pool = started();
    expect(run(pool, 20, bricksOn('gluster2', { pendingHeals: 1 })).status).toBe('running');
    expect(run(pool, 20, bricksOn('gluster2', { pendingHeals: null })).status).toBe('running');
    expect(run(pool, 2).status).toBe('done');
  });

  test('of a disperse volume waits for every entry, however few', () => {
    const pool = started(dispersed);
    expect(run(pool, 20, bricksOn('gluster1', { pendingHeals: 7 })).status).toBe('running');
    expect(run(pool, 2).status).toBe('done');
  });

  describe('of a disperse volume that is written all the time', () => {
    const busy = (lingeringHeals: number | null, own: object = {}): StateSpec => ({
      change: (report) =>
        ['gluster1', 'gluster2', 'gluster3'].reduce((changed, server) => {
          const marks = { pendingHeals: 40, lingeringHeals, ...(server === 'gluster1' ? own : {}) };
          return bricksOn(server, marks).change?.(changed) ?? changed;
        }, report),
    });
    test.each<[string, StateSpec, number, boolean]>([
      ['ends when no mark has lingered for the minute after the order', busy(0), 70, true],
      ['does not end within that minute', busy(0), 50, false],
      ['does not end while one lingers', busy(0, { lingeringHeals: 1 }), 120, false],
      ['does not end while all have one that lingers: the file may be healed just now', busy(1), 120, false],
      ['does not end while it is not known', busy(0, { lingeringHeals: null }), 120, false],
      ['does not end while one has many more', busy(0, { pendingHeals: 200 }), 120, false],
    ])('%s', (_, spec, turns, isDone) => {
      const pool = started(dispersed);
      expect(run(pool, turns, spec).status).toBe(isDone ? 'done' : 'running');
    });
  });

  test('does not believe what was seen before the heal was asked for', () => {
    const pool = started();
    const before: StateSpec = {
      change: (report) => ({
        ...report,
        sections: { ...report.sections, bricks: { ...report.sections.bricks, seenAt: morning } as never },
      }),
    };
    expect(run(pool, 20, before).status).toBe('running');
  });

  test('may be cancelled before the replacement was ordered and during the heal, not between', () => {
    const cancelAt = (kind: Step['kind']) => {
      const pool = started();
      pool.interfere = (order) => (order.step.kind === kind ? 'lost' : undefined);
      run(pool, 4, half);
      return cancelPlan(stateOf(pool), recordIn(pool).plan.id, 'ann', pool.now).ok;
    };
    expect([cancelAt('make-brick-directory'), cancelAt('replace-brick')]).toEqual([true, false]);
  });

  test('fails when another program has taken the old brick out', () => {
    const pool = started();
    pool.interfere = (order) => (order.step.kind === 'replace-brick' ? 'lost' : undefined);
    run(pool, 3);
    pool.cluster.volumes.vol1!.bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b2/other'];
    const message = expect.stringMatching(/by another operator or program/);
    expect(run(pool, 1)).toMatchObject({ status: 'stopping', message });
    answer(pool, 'refused');
    expect(run(pool, 1)).toMatchObject({ status: 'failed', message });
  });

  test('is not approved any more when its slot was filled meanwhile, and ends when its brick is gone', () => {
    const pool = createPool(withDeadDisk);
    const plan = planFor(withDeadDisk, third);
    pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
    pool.cluster.servers.gluster3 = { ...dead, b2: { freePercent: 0.5 } };
    expect(
      approvePlan(stateOf(pool, quiet), { id: plan.id, hash: plan.hash, who: 'ann' }, pool.now),
    ).toMatchObject({
      ok: false,
      sentence: expect.stringMatching(/can no longer be used: it has 512 MiB free/),
    });
    pool.cluster.volumes.vol1!.bricks[2] = 'gluster3:b2/other';
    expect(run(pool, 1)).toMatchObject({
      status: 'cancelled',
      message: expect.stringMatching(/is no longer a brick of vol1/),
    });
  });
});
