// Runs the real tasks of the reader in the process of a test.
import type { RunTask } from '../../../agent/privileged/brick/run-task.ts';
import { tasks } from '../../../agent/privileged/reader/tasks.ts';
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { answerTasks } from './answer-tasks.ts';

const throughJson = (value: unknown): never => JSON.parse(JSON.stringify(value ?? null)) as never;

export const runTaskHere: RunTask = async (task, input, { signal, maxOutputBytes = Infinity }) => {
  if (signal?.aborted) throw new MortarError('command-failed', 'the program was stopped');
  try {
    const result = await tasks[task](throughJson(input));
    if (Buffer.byteLength(JSON.stringify([result])) > maxOutputBytes)
      throw new MortarError('output-too-large', `the reader wrote more than ${maxOutputBytes} bytes`);
    return throughJson(result);
  } catch (error) {
    throw new MortarError(error instanceof MortarError ? error.code : 'command-failed', describeError(error));
  }
};

/** For volumes whose bricks are not on this machine: a hold is armed at once. */
export const runTaskWithoutHolds: RunTask = (task, input, limits) =>
  (task.endsWith('-hold') ? withoutHolds : runTaskHere)(task, input, limits);

const withoutHolds = answerTasks({
  'arm-hold': () => null,
  'end-hold': () => {},
});

/** As on a disk that does not respond. */
export const runHangingTask: RunTask = async (_task, _input, { signal }) => {
  if (!signal?.aborted) await new Promise((resolve) => signal?.addEventListener('abort', resolve));
  throw new MortarError('command-failed', 'the program was stopped');
};
