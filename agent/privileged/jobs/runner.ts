// Runs all background work of this process. A job that a stop or a restart has interrupted leaves no result, and only a new order or look
// starts it again.

import { once } from 'node:events';
import { waitAtMost } from '../../../shared/runtime/clock.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import type { WithReader } from '../brick/run-task.ts';
import type { HostEdges } from '../host/host-edges.ts';
import type { StateFile } from '../host/state-file.ts';
import { type Job, type JobKind, problemOf, stoppableTools } from './job.ts';

/** A server obeys one order at a time. An order waits this long for its job, so that the next report shows the end of a short one. */
export const patienceMs = 10_000;

export interface JobRunner {
  /** Adds a kind whose results are only in memory. */
  add<I, R, P = never>(kind: JobKind<I, R, P>): Jobs<I, R, P>;
  /** Adds a kind whose results are also in `file`. Its errors are only logged: a full system disk must not stop the work. */
  addStored<I, R, P = never>(
    kind: JobKind<I, R, P>,
    file: StateFile<R[]>,
    keyOf: (result: R) => string,
  ): Promise<Jobs<I, R, P>>;
  /** Resolves when all jobs have ended. None begins afterwards. */
  stop(): Promise<void>;
}

export interface WithRunner {
  readonly runner: JobRunner;
}

/** The jobs of one kind. */
export interface Jobs<Input, Result, Progress = never> {
  /** Stops the job that runs for the same key. The new one counts as running at once, and begins when that one has ended. */
  start(input: Input): void;
  /** Starts a job unless that of its key runs or rests. Returns the last result of the key. */
  startIfDue(input: Input): Result | undefined;
  /** Returns the job when it has ended and its result is stored, or after `limitMs`. */
  waitFor(key: string, limitMs?: number): Promise<Job<Input, Progress> | undefined>;
  /** Resolves when the job has ended. The last result stays. */
  stop(key: string): Promise<void>;
  /** Stops the jobs of all other keys, and forgets them with their results. */
  keepOnly(keys: Iterable<string>): void;
  /** The newest job of the key since this process has started. */
  of(key: string): Job<Input, Progress> | undefined;
  all(): Job<Input, Progress>[];
  resultOf(key: string): Result | undefined;
  results(): Result[];
  /** Takes effect at once, and resolves when the result is stored. */
  setResult(key: string, result: Result): Promise<void>;
}

type RunnerEdges = Pick<HostEdges, 'clock' | 'log' | 'runCommand'> & WithReader;

/** What lets a job be stopped and awaited. */
interface Handle {
  readonly kind: object;
  readonly key: string;
  readonly stopping: AbortController;
  readonly ended: Promise<void>;
}

/** What the kinds of one runner share. */
interface Pool extends RunnerEdges {
  /** The jobs that have not ended, also those that were replaced or forgotten. */
  readonly active: Set<Handle>;
  isStopped: boolean;
}

export function createJobRunner(edges: RunnerEdges): JobRunner {
  const { log } = edges;
  const pool: Pool = { ...edges, active: new Set(), isStopped: false };
  return {
    add: (kind) => createJobs(kind, pool, new Map(), async () => {}),

    async addStored(kind, file, keyOf) {
      const stored = await file.read().catch(warnOfFailure(log, `cannot read ${file.path}`));
      const results = new Map((stored ?? []).map((result) => [keyOf(result), result]));
      const save = () =>
        file.write([...results.values()]).catch(warnOfFailure(log, `cannot write ${file.path}`));
      return createJobs(kind, pool, results, save);
    },

    async stop() {
      pool.isStopped = true;
      await Promise.all([...pool.active].map(stop));
    },
  };
}

function stop({ stopping, ended }: Handle): Promise<void> {
  stopping.abort();
  return ended;
}

function createJobs<Input, Result, Progress>(
  kind: JobKind<Input, Result, Progress>,
  pool: Pool,
  results: Map<string, Result>,
  save: () => Promise<void>,
): Jobs<Input, Result, Progress> {
  type Slot = Handle & { job: Job<Input, Progress> };
  const { clock, log, active } = pool;
  const newest = new Map<string, Slot>();

  function start(input: Input): void {
    if (pool.isStopped) return;
    const key = kind.keyOf(input);
    const replaced = newest.get(key);
    replaced?.stopping.abort();
    const earlier = [...active].filter(
      (other) => other.kind === kind && (kind.isSerial || other.key === key),
    );
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const job = { input, status: 'running', problem: null, tookMs: 0, endedAt: 0 } as const;
    const slot: Slot = { kind, key, stopping: new AbortController(), ended, job };
    newest.set(key, slot);
    active.add(slot);
    void run(slot, earlier, replaced?.job.problem ?? null).finally(() => {
      active.delete(slot);
      resolve();
    });
  }

  /** `loggedProblem` is not logged again. */
  async function run(slot: Slot, earlier: readonly Handle[], loggedProblem: string | null): Promise<void> {
    const {
      key,
      job: { input },
      stopping: { signal },
    } = slot;
    if (earlier.length > 0)
      await Promise.race([Promise.all(earlier.map(({ ended }) => ended)), once(signal, 'abort')]);
    const beganAt = clock.elapsed();
    const logProblem = (problem: string): void => {
      if (problem !== loggedProblem) log[kind.logLevel ?? 'warn']({ job: key, problem }, kind.failure);
      loggedProblem = problem;
    };
    const report = (progress: Progress): void => {
      slot.job = { ...slot.job, progress };
    };
    let result: Result | undefined;
    let problem: string | null = null;
    try {
      signal.throwIfAborted();
      result = await kind.run(input, {
        ...stoppableTools(pool, signal, logProblem),
        last: results.get(key),
        report,
      });
    } catch (error) {
      problem = problemOf(error);
    }
    const times = { tookMs: clock.elapsed() - beganAt, endedAt: clock.elapsed() };
    if (signal.aborted) {
      slot.job = { ...slot.job, ...times, status: 'stopped' };
      return;
    }
    slot.job = { ...slot.job, ...times, status: problem === null ? 'done' : 'failed', problem };
    if (problem !== null) {
      logProblem(problem);
      if (kind.ifFailed === undefined) return;
      result = kind.ifFailed(problem, input, results.get(key));
    }
    await setResult(key, result);
  }

  function setResult(key: string, result: Result | undefined): Promise<void> {
    if (result === undefined) results.delete(key);
    else results.set(key, result);
    return save();
  }

  function isDue(last: Job<Input, Progress> | undefined, next: Input): boolean {
    if (last === undefined) return true;
    return last.status !== 'running' && clock.elapsed() >= last.endedAt + (kind.restMs?.(last, next) ?? 0);
  }

  return {
    start,

    startIfDue(input) {
      const key = kind.keyOf(input);
      if (isDue(newest.get(key)?.job, input)) start(input);
      return results.get(key);
    },

    async waitFor(key, limitMs) {
      const slot = newest.get(key);
      if (slot !== undefined)
        await (limitMs === undefined ? slot.ended : waitAtMost(clock, limitMs, slot.ended));
      return slot?.job;
    },

    async stop(key) {
      await Promise.all([...active].filter((each) => each.kind === kind && each.key === key).map(stop));
    },

    keepOnly(keys) {
      const kept = new Set(keys);
      for (const [key, { stopping }] of newest) {
        if (kept.has(key)) continue;
        stopping.abort();
        newest.delete(key);
      }
      const forgotten = [...results.keys()].filter((key) => !kept.has(key));
      for (const key of forgotten) results.delete(key);
      if (forgotten.length > 0) void save();
    },

    of: (key) => newest.get(key)?.job,
    all: () => [...newest.values()].map(({ job }) => job),
    resultOf: (key) => results.get(key),
    results: () => [...results.values()],
    setResult,
  };
}
