// Whatever the tasks are, an activation works on few of them, none waits forever, and the first that can start does.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type LastTurns,
  takeTurns,
  turnsPerActivation,
} from '../../../../coordinator/core/cluster/take-turns.ts';

const anyTasks = fc
  .array(fc.record({ emergencyRank: fc.constantFrom(undefined, undefined, 0, 1), isMarked: fc.boolean() }), {
    minLength: 1,
    maxLength: 60,
    size: 'max',
  })
  .map((tasks) => tasks.map((task, at) => ({ ...task, key: `task${at}`, inputs: [] })));

test('every task gets a turn, although others are emergencies or always due', () => {
  fc.assert(
    fc.property(anyTasks, (tasks) => {
      let last: LastTurns<number> = new Map();
      const round = Math.ceil(tasks.length / 3);
      for (let now = 0; now < 2 * round; now += 1) {
        const turns = takeTurns(tasks, last, now);
        const chosen = tasks.filter(turns.has);
        expect(chosen).toHaveLength(Math.min(tasks.length, turnsPerActivation));
        for (const task of chosen) turns.finish(task, now, task.isMarked ? now : null);
        last = turns.end().turns;
      }
      expect(tasks.filter(({ key }) => (last.get(key)?.result ?? -1) < round)).toEqual([]);
    }),
  );
});

test('when an obstacle ends for several tasks, the first of them starts', () => {
  fc.assert(
    fc.property(anyTasks, fc.integer({ min: 20, max: 30 }), (tasks, endsAt) => {
      let last: LastTurns<null> = new Map();
      const started: string[] = [];
      for (let now = 0; now < 100 && started.length === 0; now += 1) {
        const turns = takeTurns(tasks, last, now);
        for (const task of tasks.filter(turns.has)) {
          if (now < endsAt || !task.isMarked) turns.finish(task, null, null);
          else if (turns.claimStart(task)) started.push(task.key);
        }
        last = turns.end().turns;
      }
      expect(started[0]).toBe(tasks.find(({ isMarked }) => isMarked)?.key);
    }),
  );
});
