// A replacement as it is carried out: how it ends, and how a heal that is not over is never taken for one that is.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { PlanRecord } from '../../../../shared/model/plan.ts';
import type { Step } from '../../../../shared/model/step.ts';
import { type ClusterSpec, morning, type StateSpec } from '../../../support/cluster-builder.ts';
import { bricksOn, dead, planFor, quiet, third, withDeadDisk } from '../../../support/replacement-cases.ts';
import {
  activate,
  answer,
  createPool,
  type SimulatedPool,
  stateOf,
} from '../../../support/simulated-pool.ts';

const dispersed: ClusterSpec = {
  ...withDeadDisk,
  volumes: { vol1: { ...withDeadDisk.volumes.vol1, kind: 'disperse', members: 3, redundancy: 1 } },
};

describe('a plan', () => {
  function started(cluster: ClusterSpec = withDeadDisk): SimulatedPool {
    const pool = createPool(cluster);
    const plan = planFor(cluster, third);
    pool.memory = { ...pool.memory, plans: new Map([[plan.id, proposePlan(plan)]]) };
    const change = approvePlan(stateOf(pool, quiet), { id: plan.id, hash: plan.hash, who: 'ann' }, pool.now);
    if (!change.ok) throw new Error(change.sentence);
    pool.memory = { ...pool.memory, plans: new Map([[plan.id, change.record]]) };
    return pool;
  }
  const recordIn = (pool: SimulatedPool): PlanRecord => [...pool.memory.plans.values()][0]!;
  function run(pool: SimulatedPool, turns: number, spec: StateSpec = {}): PlanRecord {
    for (let turn = 0; turn < turns; turn += 1) {
      activate(pool, { ...quiet, ...spec });
      pool.now += 1000;
    }
    return recordIn(pool);
  }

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

  /** What the bricks hold, by server; the new one is on the third. */
  const holding = (counts: Record<string, number[]>): StateSpec => ({
    change: (report) =>
      Object.entries(counts).reduce(
        (changed, [server, held]) => bricksOn(server, { held }).change?.(changed) ?? changed,
        report,
      ),
  });
  const half = holding({ gluster1: [40, 160, 640], gluster2: [40, 160, 640], gluster3: [20, 80, 320] });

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

  test('asks for the heal again, less and less often', () => {
    const pool = started();
    expect(run(pool, 110, half).status).toBe('running');
    const asked = pool.orders.filter(({ step }) => step.kind === 'heal').map(({ issuedAt }) => issuedAt);
    expect(asked.map((at) => (at - asked[0]!) / 1000)).toEqual([0, 10, 30, 60, 100]);
  });

  test('asks for the full heal of a dispersed volume again five times at most', () => {
    const pool = started(dispersed);
    for (let minute = 0; minute < 70; minute += 1) {
      run(pool, 3, half);
      pool.now += 57_000;
    }
    const asked = pool.orders.filter(({ step }) => step.kind === 'heal').map(({ issuedAt }) => issuedAt);
    expect(asked.map((at) => Math.round((at - asked[0]!) / 60_000))).toEqual([0, 1, 3, 7, 15, 31]);
    expect(recordIn(pool).status).toBe('running');
  });

  /** While clients write, the new brick may only have as many files as the others if its report is the newest. */
  const othersReportEarlier: StateSpec = { silentMs: { gluster1: 3_000, gluster2: 3_000 } };

  test('ends after a reminder, whichever server reports last', () => {
    const pool = started();
    run(pool, 20, half);
    expect(run(pool, 5, othersReportEarlier).status).toBe('done');
  });

  test('continues if Gluster is busy once at every reminder', () => {
    const pool = started();
    run(pool, 5, half);
    let orders = 0;
    pool.interfere = () => (++orders % 2 === 1 ? 'busy' : undefined);
    for (let turn = 0; turn < 40; turn += 1) {
      pool.now += 4 * 60_000;
      expect(run(pool, 3, half).status).toBe('running');
    }
    expect(orders).toBe(40);
  });

  describe('whose heal Gluster has forgotten', () => {
    const roots = (own: object, others: object): StateSpec => ({
      change: (report) => {
        const changed = half.change?.(report) ?? report;
        return ['gluster1', 'gluster2', 'gluster3'].reduce(
          (each, server) => bricksOn(server, server === 'gluster3' ? own : others).change?.(each) ?? each,
          changed,
        );
      },
    });
    const forgotten = roots({ isRootDirty: true, isRootMarked: false }, { isRootMarked: false });
    const healsIn = ({ orders }: SimulatedPool) =>
      orders.flatMap(({ step }) => (step.kind === 'heal' ? [step.beginsAnew === true] : []));

    test.each<[string, StateSpec, boolean[]]>([
      ['begins it again when it is asked for again', forgotten, [true, true]],
      [
        'leaves it while another brick has the mark',
        roots({ isRootDirty: true }, { isRootMarked: true }),
        [true, false, false, false],
      ],
      [
        'leaves it once the root was healed',
        roots({ isRootDirty: false }, { isRootMarked: false }),
        [true, false, false, false],
      ],
      [
        'leaves it where an agent does not tell',
        roots({ isRootDirty: true }, {}),
        [true, false, false, false],
      ],
      [
        'leaves it where the brick’s own does not',
        roots({}, { isRootMarked: false }),
        [true, false, false, false],
      ],
    ])('%s', (_, spec, heals) => {
      const pool = started();
      run(pool, 90, spec);
      expect(healsIn(pool)).toEqual(heals);
    });

    test('waits for newer reports of the other bricks only while the restart may have set marks', () => {
      const pool = started();
      run(pool, 70, forgotten);
      expect(run(pool, 5, othersReportEarlier).status).toBe('running');
      pool.now += 15 * 60_000;
      expect(run(pool, 2, othersReportEarlier).status).toBe('done');
    });

    test('is not done while the root waits, although it holds as much as the others but for a few files', () => {
      const pool = started();
      expect(run(pool, 20, bricksOn('gluster3', { isRootDirty: true })).status).toBe('running');
      expect(recordIn(pool).steps[2]?.message).toBe(
        'the root directory of gluster3:/bricks/b2/vol1-1 is not healed yet',
      );
      expect(run(pool, 2).status).toBe('done');
    });

    test('starts a brick that is left down even after all reminders', () => {
      const pool = started();
      for (let turn = 0; turn < 25; turn += 1) {
        run(pool, 3, half);
        pool.now += 20 * 60_000;
      }
      expect(healsIn(pool)).toHaveLength(21);
      expect(run(pool, 2, roots({ isUp: false, pid: null }, {})).status).toBe('running');
      expect(healsIn(pool).slice(21)).toEqual([true]);
    });

    test('begins it again too where the brick is left down between the two commands', () => {
      const pool = started();
      run(pool, 10, forgotten);
      // As long as an order may still be at it, it is left alone.
      run(pool, 200, roots({ isUp: false, pid: null }, { isRootMarked: true }));
      expect(healsIn(pool)).toEqual([true, true]);
      expect(run(pool, 2).status).toBe('done');
    });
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
