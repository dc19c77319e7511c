// The `RunTask` edge on a simulated machine, which answers the tasks of the reader from a table.
import type { RunTask } from '../../../agent/privileged/brick/run-task.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { brickTasks } from './brick-tasks.ts';
import { comparingTasks } from './comparing-tasks.ts';
import { describeEntries } from './describe-task.ts';
import { type Machine, mountOf } from './machine.ts';
import { mountTasks } from './mount-tasks.ts';
import { batchMs, moveTasks } from './move-tasks.ts';
import type { TaskAnswers, TaskHost } from './task-answer.ts';

/** These work on single files or directories, which are not simulated. They fail, as on a brick that cannot be read. */
const unsimulated = [
  ...(['scan-turn', 'scan-look', 'usage', 'find-former-bricks', 'mend-brick'] as const),
  ...(['inspect-heals', 'count-files', 'level-times', 'repair', 'restore-step', 'paths-of-file'] as const),
  ...(['help-hold', 'lock-roots', 'try-lock', 'name-replaced-files'] as const),
  ...(['waste-owners', 'waste-find', 'waste-spared', 'waste-delete', 'waste-directories'] as const),
  ...(['trash-count', 'trash-empty', 'compare-acls', 'settle-moves'] as const),
];

function fail(): never {
  throw new MortarError('command-failed', 'this task is not simulated');
}

/** The compiler reports a task that is missing here. */
const answers: Required<TaskAnswers> = {
  ...(Object.fromEntries(unsimulated.map((task) => [task, fail])) as Record<
    (typeof unsimulated)[number],
    typeof fail
  >),
  describe: describeEntries,
  ...brickTasks,
  ...comparingTasks,
  ...mountTasks,
  ...moveTasks,
};

/** The table has checked the types of its rows. */
type AnyAnswer = (input: unknown, host: TaskHost) => never;

const taskMs = 2;

/** Without power, or on a disk that hangs, a task ends at its time limit. */
export function createRunTask(host: TaskHost): RunTask {
  const { clock } = host.world;
  return async (task, input, { timeoutMs }) => {
    const answer = answers[task] as unknown as AnyAnswer;
    await wait(clock, task === 'move-files' ? batchMs : taskMs);
    if (responds(host.daemon.machine, Object(input))) return answer(input, host);
    await wait(clock, timeoutMs - taskMs);
    throw new MortarError('command-timed-out', `the reader has not ended within ${timeoutMs / 1000}s`);
  };
}

function responds(machine: Machine, { brick }: { brick?: unknown }): boolean {
  return machine.isOn && (typeof brick !== 'string' || mountOf(machine, brick).disk.state !== 'hanging');
}
