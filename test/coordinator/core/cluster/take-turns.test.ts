// Whatever the tasks are, an activation works on few of them, none waits forever, and the first that can start does.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type LastTurns,
  type Task,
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

test('every task gets a turn, although others are emergencies or always due', async () => {
  await fc.assert(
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

test('when an obstacle ends for several tasks, the first of them starts', async () => {
  await fc.assert(
    fc.property(anyTasks, fc.integer({ min: 20, max: 30 }), (tasks, endsAt) => {
      const started = firstStart(
        () => tasks,
        (at, now) => now >= endsAt && tasks[at]!.isMarked,
      );
      expect(started).toBe(tasks.find(({ isMarked }) => isMarked)?.key ?? null);
    }),
  );
});

/** The key of the first task that starts; `canStart` gets the place of a task, and `tasksAt` the number of the activation. */
function firstStart(
  tasksAt: (now: number) => Task[],
  canStart: (at: number, now: number) => boolean,
): string | null {
  let last: LastTurns<null> = new Map();
  for (let now = 0; now < 500; now += 1) {
    const tasks = tasksAt(now);
    const turns = takeTurns(tasks, last, now);
    for (const [at, task] of tasks.entries()) {
      if (!turns.has(task)) continue;
      if (!canStart(at, now)) turns.finish(task, null, null);
      else if (turns.claimStart(task)) return task.key;
    }
    last = turns.end().turns;
  }
  return null;
}

test('a task behind many stuck ones starts, although other plans make all of them due again and again', () => {
  const tasksAt = (now: number) =>
    Array.from({ length: 100 }, (_, at) => ({ key: `task${at}`, inputs: [now] }));
  expect(firstStart(tasksAt, (at, now) => at === 99 && now % 3 > 0)).toBe('task99');
});

test.each([0, 7, 14, 19])(
  'a new task does not overtake emergency %i, whose obstacle has just ended',
  (ready) => {
    const emergencies = Array.from({ length: 20 }, (_, at) => ({
      key: `task${at}`,
      inputs: [],
      emergencyRank: 0,
    }));
    const tasksAt = (now: number) => (now < 5 ? emergencies : [...emergencies, { key: 'new', inputs: [] }]);
    expect(firstStart(tasksAt, (at, now) => now >= 5 && (at === ready || at === 20))).toBe(`task${ready}`);
  },
);
