// The background work on directories, at most one job for each volume. An order waits for its job only briefly, because the server carries
// out one order at a time. After that, the reports show the job.
import { dayMs } from '../../../../shared/lib/time.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import type { Clock } from '../../../../shared/runtime/clock.ts';
import type { RunTask, WithReader } from '../../brick/run-task.ts';
import type { JobTools } from '../../jobs/job.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { allGfids, type Slice } from './directory.ts';

const retryMs = 10_000;

export type Pass = readonly [from: number, to: number];
type Progress = Pick<DirectoryJob, 'percent' | 'leftMs' | 'layoutBricks'>;

export interface JobEdges extends Pick<JobTools, 'pause'> {
  readonly clock: Clock;
  /** It throws when the process stops, as `pause` does. */
  readonly runTask: RunTask;
  /** Repeats `attempt` every ten seconds while it fails, and throws its last error. */
  patiently<T>(mostAttempts: number, attempt: () => Promise<T>): Promise<T>;
  /** Reports that all gfids up to the end of `slice` are done, in a pass that is this part of the job, from 0 to 1. */
  advance(slice: Slice, pass?: Pass): void;
  /** Reports for how many bricks the job fixes the layout, or that it does not. */
  setLayoutBricks(count: number | undefined): void;
}

interface Work {
  readonly volumeId: string;
  readonly task: DirectoryJob['task'];
  /** Resolves with the message of the job. */
  run(edges: JobEdges): Promise<string | null>;
}

export interface DirectoryJobs {
  start(volumeId: string, task: Work['task'], run: Work['run']): void;
  /** Returns the newest job of the volume when it has ended, or after `limitMs`. */
  waitFor(volumeId: string, limitMs: number): Promise<DirectoryJob | undefined>;
  /** The running jobs, and those that have ended with a message within the last day. */
  reported(): DirectoryJob[];
}

export function addDirectoryJobs(edges: { clock: Clock } & WithReader & WithRunner): DirectoryJobs {
  const jobs = edges.runner.add<Work, string | null, Progress>({
    failure: 'the work on the directories of a volume has failed',
    keyOf: ({ volumeId }) => volumeId,
    run: ({ run }, tools) => run(edgesOfJob(edges, tools)),
  });

  function reportOf(volumeId: string): DirectoryJob | undefined {
    const job = jobs.of(volumeId);
    if (job === undefined) return undefined;
    return {
      volumeId: volumeId as VolumeId,
      task: job.input.task,
      // The next process continues it.
      status: job.status === 'stopped' ? 'running' : job.status,
      percent: 0,
      ...job.progress,
      message: job.status === 'done' ? (jobs.resultOf(volumeId) ?? null) : job.problem,
    };
  }

  return {
    start: (volumeId, task, run) => jobs.start({ volumeId, task, run }),
    waitFor: (volumeId, limitMs) => jobs.waitFor(volumeId, limitMs).then(() => reportOf(volumeId)),
    reported: () =>
      jobs
        .all()
        .filter(({ status, endedAt }) => status === 'running' || edges.clock.elapsed() - endedAt <= dayMs)
        .flatMap(({ input }) => reportOf(input.volumeId) ?? [])
        .filter(({ status, message }) => status === 'running' || message !== null),
  };
}

function edgesOfJob(
  { clock, runTask }: { clock: Clock } & WithReader,
  { signal, pause, retry, report }: JobTools<string | null, Progress>,
): JobEdges {
  const beganAt = clock.elapsed();
  let progress: Progress = { percent: 0 };
  let doneBefore: number | undefined;
  return {
    clock,
    pause,
    runTask: (task, input, limits) => runTask(task, input, { ...limits, signal }),
    patiently: (mostAttempts, attempt) => retry(Array(mostAttempts - 1).fill(retryMs), attempt),
    advance(slice, [from, to] = [0, 1]) {
      const doneAt = (gfid: number): number => from + ((to - from) * gfid) / allGfids.to;
      // A restarted job begins in the middle.
      doneBefore ??= doneAt(slice.from);
      const done = doneAt(slice.to);
      const leftMs = Math.round(((clock.elapsed() - beganAt) * (1 - done)) / (done - doneBefore));
      progress = { ...progress, percent: Math.floor(100 * done), leftMs };
      report(progress);
    },
    setLayoutBricks(count) {
      const { layoutBricks: _, ...rest } = progress;
      progress = count === undefined ? rest : { ...rest, layoutBricks: count };
      report(progress);
    },
  };
}
