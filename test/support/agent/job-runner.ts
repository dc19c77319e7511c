// Gives the edges of a test their runner of jobs.

import { onTestFinished } from 'vitest';
import { createJobRunner, type WithRunner } from '../../../agent/privileged/jobs/runner.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { recordLog } from '../runtime/log-recorder.ts';
import { createManualClock } from '../runtime/manual-clock.ts';
import { runTaskHere } from './run-task.ts';

type RunnerEdges = Parameters<typeof createJobRunner>[0];

/** The runner uses what `edges` has, and otherwise a manual clock and real programs and tasks. It stops when the test ends. */
export function withRunner<Edges extends object>(edges: Edges & Partial<RunnerEdges>): Edges & WithRunner {
  const runner = createJobRunner({
    clock: createManualClock(),
    log: recordLog().log,
    runCommand,
    runTask: runTaskHere,
    ...edges,
  });
  onTestFinished(runner.stop);
  return { ...edges, runner };
}
