// The form in which a simulated server answers a task of the reader.
import type { InputOf, ResultOf, TaskName } from '../../../agent/privileged/brick/run-task.ts';
import type { Daemon } from './daemon.ts';
import type { World } from './world.ts';

export interface TaskHost {
  readonly world: World;
  readonly daemon: Daemon;
}

/** An answer throws MortarError if its task fails. */
export type TaskAnswers = {
  readonly [Name in TaskName]?: (input: InputOf<Name>, host: TaskHost) => ResultOf<Name>;
};
