// Answers tasks of the reader from a table, for tests of their callers whose tasks would need a mounted volume.
import type { InputOf, ResultOf, RunTask, TaskName } from '../../../agent/privileged/brick/run-task.ts';

type Answers = { [Name in TaskName]?: (input: InputOf<Name>) => ResultOf<Name> | Promise<ResultOf<Name>> };

export function answerTasks(answers: Answers): RunTask {
  return async (task, input, { signal }): Promise<never> => {
    signal?.throwIfAborted();
    const answer = answers[task];
    if (answer === undefined) throw new Error(`the test has no answer to the task ${task}`);
    return ((await answer(input as never)) ?? null) as never;
  };
}
