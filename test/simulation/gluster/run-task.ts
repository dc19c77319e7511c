// The `RunTask` edge on a simulated machine, which answers the tasks of the reader from a table.
import type { RunTask } from '../../../agent/privileged/brick/run-task.ts';
import { present } from '../../../shared/lib/assert.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { brickTasks } from './brick-tasks.ts';
import { comparingTasks } from './comparing-tasks.ts';
import { describeEntries } from './describe-task.ts';
import { type Machine, mountOf } from './machine.ts';
import { mountTasks } from './mount-tasks.ts';
import type { TaskAnswers, TaskHost } from './task-answer.ts';

const answers: TaskAnswers = {
  describe: describeEntries,
  ...brickTasks,
  ...comparingTasks,
  ...mountTasks,
};

/** The table has checked the types of its rows. */
type AnyAnswer = (input: unknown, host: TaskHost) => never;

const taskMs = 2;

/** Without power, or on a disk that hangs, a task ends at its time limit. */
export function createRunTask(host: TaskHost): RunTask {
  const { clock } = host.world;
  return async (task, input, { timeoutMs }) => {
    const answer = present(answers[task] as unknown, `the simulated answer to the task ${task}`) as AnyAnswer;
    await wait(clock, taskMs);
    if (responds(host.daemon.machine, Object(input))) return answer(input, host);
    await wait(clock, timeoutMs - taskMs);
    throw new MortarError('command-timed-out', `the reader has not ended within ${timeoutMs / 1000}s`);
  };
}

function responds(machine: Machine, { brick }: { brick?: unknown }): boolean {
  return machine.isOn && (typeof brick !== 'string' || mountOf(machine, brick).disk.state !== 'hanging');
}
