// What a kind of background work declares, and the tools that its jobs get from the runner.

import type { Clock } from '../../../shared/runtime/clock.ts';
import { describeFailure } from '../../../shared/runtime/failures.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { RunTask } from '../brick/run-task.ts';

export interface JobKind<Input, Result, Progress = never> {
  /** The line of the log for a failure. */
  readonly failure: string;
  /** Of that line; `warn` unless set. */
  readonly logLevel?: 'warn' | 'info' | 'debug';
  /** Whether the jobs of this kind run one after another. One that waits counts as running. */
  readonly isSerial?: boolean;
  /** At most one job runs for each key, and each key has at most one result. */
  keyOf(input: Input): string;
  /** Returns the new result of the key, or undefined to delete it. */
  run(input: Input, tools: JobTools<Result, Progress>): Promise<Result | undefined>;
  /** Returns the result after a failure. Without this, the last one stays. */
  ifFailed?(problem: string, input: Input, last: Result | undefined): Result | undefined;
  /** How long after the end of the last job of its key `startIfDue` starts the next. */
  restMs?(last: Job<Input, Progress>, next: Input): number;
}

export interface JobTools<Result = unknown, Progress = never> {
  /** These two and `pause` throw when the job is stopped. A signal of their own replaces that of the job, as for a clean-up. */
  readonly runCommand: RunCommand;
  readonly runTask: RunTask;
  readonly signal: AbortSignal;
  /** The result of the key when the job began. */
  readonly last: Result | undefined;
  pause(delayMs: number): Promise<void>;
  /** While `attempt` fails, repeats it after each of the pauses. Throws its last error. */
  retry<T>(pausesMs: readonly number[], attempt: () => Promise<T>): Promise<T>;
  report(progress: Progress): void;
}

export interface Job<Input, Progress = never> {
  readonly input: Input;
  readonly status: 'running' | 'done' | 'failed' | 'stopped';
  readonly progress?: Progress;
  /** Why it has failed. */
  readonly problem: string | null;
  /** Both are 0 while it runs. `endedAt` is a time of `clock.elapsed`. */
  readonly tookMs: number;
  readonly endedAt: number;
}

/** Reports have room for this much. */
const mostProblemChars = 512;

/** Throws a failed assertion again, because it must end the process. */
export function problemOf(error: unknown): string {
  return describeFailure(error).slice(0, mostProblemChars);
}

/** The tools that end with `signal`. `onRetry` gets the problem of each attempt that another one follows. */
export function stoppableTools(
  { clock, runCommand, runTask }: { clock: Clock; runCommand: RunCommand; runTask: RunTask },
  signal: AbortSignal,
  onRetry: (problem: string) => void,
): Omit<JobTools, 'last' | 'report'> {
  async function pause(delayMs: number): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve } = Promise.withResolvers<void>();
    const wake = (): void => resolve();
    const timer = clock.after(delayMs, wake);
    signal.addEventListener('abort', wake);
    await promise;
    signal.removeEventListener('abort', wake);
    timer.cancel();
    signal.throwIfAborted();
  }

  async function retry<T>(pausesMs: readonly number[], attempt: () => Promise<T>): Promise<T> {
    for (const pauseMs of pausesMs) {
      try {
        return await attempt();
      } catch (error) {
        const problem = problemOf(error);
        if (!signal.aborted) onRetry(problem);
      }
      await pause(pauseMs);
    }
    return attempt();
  }

  return {
    signal,
    pause,
    retry,
    runCommand: (command) => runCommand({ signal, ...command }),
    runTask: (task, input, limits) => runTask(task, input, { signal, ...limits }),
  };
}
