// Runs the work on directories in the background, at most one job for each volume. An order waits for its job only briefly, because the
// server carries out one order at a time. After that, the reports show the job.
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import { type Clock, waitAtMost } from '../../../../shared/runtime/clock.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { allGfids, type Slice } from './list-directories.ts';

const patienceMs = 10_000;
const retryMs = 10_000;

export type Pass = readonly [from: number, to: number];

export interface JobEdges {
  readonly clock: Clock;
  /** This and `pause` throw when the process stops. */
  readonly runCommand: RunCommand;
  pause(delayMs: number): Promise<void>;
  /** Reports that all gfids up to the end of `slice` are done, in a pass that is this part of the job, from 0 to 1. */
  advance(slice: Slice, pass?: Pass): void;
  /** Reports for how many bricks the job fixes the layout, or that it does not. */
  setLayoutBricks(count: number | undefined): void;
}

export interface Jobs extends Pick<JobEdges, 'runCommand'> {
  /** `work` resolves with the message of the job. No other job of the volume may be running. */
  start(
    volumeId: string,
    task: DirectoryJob['task'],
    work: (edges: JobEdges) => Promise<string | null>,
  ): void;
  /** Returns the newest job of the volume when it has ended, or after `limitMs`. */
  waitFor(volumeId: string, limitMs?: number): Promise<DirectoryJob | undefined>;
  /** The running jobs, and those that have ended with a message within the last day. */
  reported(): DirectoryJob[];
  stop(): Promise<void>;
}

interface Entry {
  job: DirectoryJob;
  ended: Promise<void>;
  endedAt: number | null;
}

export function createJobs({
  clock,
  log,
  runCommand,
}: Pick<HostEdges, 'clock' | 'log' | 'runCommand'>): Jobs {
  const entries = new Map<string, Entry>();
  const stopping = new AbortController();
  const { signal } = stopping;
  const runUntilStop: RunCommand = (command) => runCommand({ ...command, signal });
  const stopped = Promise.withResolvers<void>();

  async function run(entry: Entry, work: (edges: JobEdges) => Promise<string | null>): Promise<void> {
    const update = (change: Partial<DirectoryJob>): void => {
      entry.job = { ...entry.job, ...change };
    };
    const beganAt = clock.elapsed();
    let doneBefore: number | undefined;
    const advance: JobEdges['advance'] = (slice, [from, to] = [0, 1]) => {
      const doneAt = (gfid: number): number => from + ((to - from) * gfid) / allGfids.to;
      // A restarted job begins in the middle.
      doneBefore ??= doneAt(slice.from);
      const done = doneAt(slice.to);
      const leftMs = Math.round(((clock.elapsed() - beganAt) * (1 - done)) / (done - doneBefore));
      update({ percent: Math.floor(100 * done), leftMs });
    };
    try {
      const message = await work({
        clock,
        runCommand: runUntilStop,
        pause: (delayMs) => waitAtMost(clock, delayMs, stopped.promise).then(() => signal.throwIfAborted()),
        advance,
        setLayoutBricks(count) {
          const { layoutBricks: _, ...job } = entry.job;
          entry.job = count === undefined ? job : { ...job, layoutBricks: count };
        },
      });
      update({ status: 'done', message });
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      if (signal.aborted) return;
      update({ status: 'failed', message: describeError(error).slice(0, 1024) });
      log.warn({ ...entry.job }, 'the work on the directories of a volume has failed');
    }
    entry.endedAt = clock.elapsed();
  }

  return {
    runCommand: runUntilStop,
    start(volumeId, task, work) {
      const job: DirectoryJob = {
        volumeId: volumeId as VolumeId,
        task,
        status: 'running',
        percent: 0,
        message: null,
      };
      const entry: Entry = { job, ended: Promise.resolve(), endedAt: null };
      entries.set(volumeId, entry);
      entry.ended = run(entry, work);
    },
    async waitFor(volumeId, limitMs = patienceMs) {
      const entry = entries.get(volumeId);
      if (entry !== undefined) await waitAtMost(clock, limitMs, entry.ended);
      return entry?.job;
    },
    reported() {
      for (const [volumeId, { endedAt }] of entries)
        if (endedAt !== null && clock.elapsed() - endedAt > dayMs) entries.delete(volumeId);
      return [...entries.values()]
        .map(({ job }) => job)
        .filter((job) => job.status === 'running' || job.message !== null);
    },
    async stop() {
      stopping.abort();
      stopped.resolve();
      await Promise.all([...entries.values()].map(({ ended }) => ended));
    },
  };
}

/** Repeats `attempt` every ten seconds while it fails, and throws its last error. */
export async function patiently<T>(
  { pause }: JobEdges,
  mostAttempts: number,
  attempt: () => Promise<T>,
): Promise<T> {
  for (let attempts = 1; ; attempts += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof AssertionError || attempts >= mostAttempts) throw error;
      await pause(retryMs);
    }
  }
}
