// When the heal of a replaced brick is requested again, and when it is restarted.
import { describe, expect, test } from 'vitest';
import type { StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';
import { dispersed, half, recordIn, run, started } from '../../../support/plans/running-replacement.ts';
import type { SimulatedPool } from '../../../support/plans/simulated-pool.ts';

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

describe('a plan', () => {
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

  test('continues if all reminders are refused', () => {
    const pool = started();
    run(pool, 5, half);
    pool.interfere = () => 'busy';
    for (let turn = 0; turn < 30; turn += 1) {
      pool.now += 60_000;
      expect(run(pool, 3, half).status).toBe('running');
    }
    expect(run(pool, 2).status).toBe('done');
  });

  test('continues if a reminder fails, but not if the first order does', () => {
    const failingFrom = (turn: number): SimulatedPool => {
      const pool = started();
      run(pool, turn, half);
      pool.interfere = ({ step }) => (step.kind === 'heal' ? 'failed' : undefined);
      run(pool, 40, half);
      return pool;
    };
    expect(recordIn(failingFrom(0)).status).toBe('failed');
    const pool = failingFrom(5);
    expect(healsIn(pool)).toEqual([true, false, false]);
    expect(recordIn(pool).steps[2]?.message).toContain('; the last order failed: ');
    expect(run(pool, 2).status).toBe('done');
  });

  test('continues if a reminder fails because another server restarts', () => {
    const pool = started();
    run(pool, 5, half);
    pool.interfere = () => 'failed';
    run(pool, 8, half);
    expect(healsIn(pool)).toHaveLength(2);
    expect(run(pool, 200, bricksOn('gluster1', { isUp: false, pid: null })).status).toBe('running');
    expect(run(pool, 2).status).toBe('done');
  });

  describe('whose heal Gluster has forgotten', () => {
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

    test('does not shorten that wait when the clock is set forward', () => {
      const pool = started();
      run(pool, 70, forgotten);
      pool.now += 60 * 60_000;
      expect(run(pool, 8, { ...othersReportEarlier, rest: { steadySince: pool.now } }).status).toBe(
        'running',
      );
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
});
