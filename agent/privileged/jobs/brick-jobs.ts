// Runs long tasks in the background, one at a time for each brick, and keeps a record of each brick in a file. A task that a stop or a
// restart has interrupted is neither running nor done, so the coordinator orders it again.

import { MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { createInTurn } from '../../../shared/lib/in-turn.ts';
import { type CheckerOf, parseOrExplain } from '../../../shared/protocol/valid-json.ts';
import { waitAtMost } from '../../../shared/runtime/clock.ts';
import { describeFailure, warnOfFailure } from '../../../shared/runtime/failures.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host/host-edges.ts';

export type JobEdges = Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'runCommand'>;

interface BrickRecord {
  readonly path: string;
  readonly running: string | null;
  readonly problem: string | null;
}

interface Job<R extends BrickRecord> {
  readonly task: NonNullable<R['running']>;
  /** Whether its end deletes the record, even after a failure. */
  readonly isLast: boolean;
  /** Before each attempt. */
  readonly pausesMs: readonly number[];
  /** Returns what it adds to the record. A stop ends the commands of `runCommand`. */
  run(runCommand: RunCommand): Promise<Partial<R>>;
}

export interface BrickJobs<R extends BrickRecord> {
  /** By the path of the brick. */
  readonly records: ReadonlyMap<string, R>;
  /** Stores the record in place of that of its brick. */
  store(record: R): Promise<unknown>;
  /** Starts the job, and waits for it briefly. */
  start(record: R, job: Job<R>): Promise<void>;
  stopAt(path: string): Promise<void>;
  stop(): Promise<void>;
}

/** The order waits this long, so that the report which follows it shows the end of a short task. */
const patienceMs = 10_000;
const mostFileBytes = 64 * 1024 ** 2;

/** `failure` is the line of the log for a failed attempt. */
export async function openBrickJobs<R extends BrickRecord>(
  { file, validator, failure }: { file: string; validator: CheckerOf<R[]>; failure: string },
  edges: JobEdges,
): Promise<BrickJobs<R>> {
  const { clock, log, filesystem } = edges;
  const stored = await readTextOrNull(filesystem, file, mostFileBytes)
    .then((text) => {
      const parsed = parseOrExplain('records', validator, text ?? '[]');
      if (parsed.ok) return parsed.value;
      throw new MortarError('bad-input', parsed.sentence);
    })
    .catch(warnOfFailure(log, `cannot read ${file}`));
  const records = new Map<string, R>((stored ?? []).map((each) => [each.path, { ...each, running: null }]));
  const stoppers = new Map<string, () => Promise<void>>();
  const inTurn = createInTurn();

  function save(): Promise<unknown> {
    return inTurn(() =>
      writeFileDurably(filesystem, file, JSON.stringify([...records.values()]), { mode: 0o600 }),
    ).catch(warnOfFailure(log, `cannot write ${file}`));
  }

  /** Null if it was stopped. */
  async function attempt(record: R, { task, pausesMs, run }: Job<R>, signal: AbortSignal): Promise<R | null> {
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
    let problem = '';
    for (const pauseMs of pausesMs) {
      if (pauseMs > 0) await waitAtMost(clock, pauseMs, aborted);
      if (signal.aborted) return null;
      try {
        return { ...record, ...(await run((command) => edges.runCommand({ ...command, signal }))) };
      } catch (error) {
        if (signal.aborted) return null;
        problem = describeFailure(error).slice(0, 512);
        log.warn({ path: record.path, task, problem }, failure);
      }
    }
    return { ...record, problem };
  }

  return {
    records,

    store(record) {
      records.set(record.path, record);
      return save();
    },

    async start(record, job) {
      const { path } = record;
      records.set(path, { ...record, running: job.task });
      const stopping = new AbortController();
      const ended = attempt(record, job, stopping.signal).then(async (result) => {
        if (job.isLast && result !== null) records.delete(path);
        else records.set(path, result ?? record);
        await save();
        stoppers.delete(path);
      });
      stoppers.set(path, () => {
        stopping.abort();
        return ended;
      });
      await waitAtMost(clock, patienceMs, ended);
    },

    stopAt: async (path) => stoppers.get(path)?.(),

    async stop() {
      await Promise.all([...stoppers.values()].map((stop) => stop()));
    },
  };
}

/** A secret that names the lists of a brick. */
export function newKey({ randomName }: Filesystem): string {
  return sha256Hex(randomName() + randomName()).slice(0, 32);
}
