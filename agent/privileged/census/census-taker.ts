// Runs the tasks of a census in the background, one at a time for each brick, and reports them. A task that a restart has interrupted is
// neither running nor done, so the coordinator orders it again.
import { join } from 'node:path';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { Compile } from '../../../shared/model/compile.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { BrickCensus } from '../../../shared/model/report/census.ts';
import { type Gluster, mostEntries } from '../../../shared/model/report/gluster.ts';
import { parseOrExplain } from '../../../shared/protocol/valid-json.ts';
import { waitAtMost } from '../../../shared/runtime/clock.ts';
import { describeFailure, warnOfFailure } from '../../../shared/runtime/failures.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { runTask, type TaskEdges } from './run-task.ts';

type Task = StepOf<'take-census'>;

/** The order waits this long, so that the report which follows it shows the end of a short task. */
const patienceMs = 10_000;
/** Before each attempt. A full brick must not delay its rebalance, but a comparison outlasts the reboot of another server. */
const pausesMs = { local: [0, 2_000, 20_000], compare: [0, 10_000, 60_000, 300_000] };
const validator = Compile(Type.Array(BrickCensus));

export interface CensusTaker {
  /** The census of the brick at `path`, if it has one. */
  of(path: string): BrickCensus | undefined;
  /** Starts the task in place of any other of its brick, and waits for it briefly. */
  take(step: Task, ownsChangelog: boolean): Promise<void>;
  /** Adds `censuses` to `gluster`. */
  withCensuses(gluster: Gluster): Gluster;
  stop(): Promise<void>;
}

export async function openCensusTaker(
  edges: TaskEdges & Pick<HostEdges, 'clock' | 'log' | 'filesystem'>,
): Promise<CensusTaker> {
  const { clock, log, filesystem } = edges;
  const file = join(edges.stateDirectory, 'censuses.json');
  const stored = await readTextOrNull(filesystem, file, 16 * 1024 ** 2)
    .then(parseCensuses)
    .catch(warnOfFailure(log, `cannot read ${file}`));
  const censuses = new Map<string, BrickCensus>(
    (stored ?? []).map((census) => [census.path, { ...census, running: null }]),
  );
  const jobs = new Map<string, () => Promise<void>>();
  let saved: Promise<unknown> = Promise.resolve();

  function save(): Promise<unknown> {
    saved = saved
      .then(() => writeFileDurably(filesystem, file, JSON.stringify([...censuses.values()]), { mode: 0o600 }))
      .catch(warnOfFailure(log, `cannot write ${file}`));
    return saved;
  }

  async function attempt(
    step: Task,
    census: BrickCensus,
    ownsChangelog: boolean,
    signal: AbortSignal,
  ): Promise<BrickCensus> {
    const runCommand: RunCommand = (command) => edges.runCommand({ ...command, signal });
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
    let problem = '';
    for (const pauseMs of pausesMs[step.task === 'compare' ? 'compare' : 'local']) {
      if (pauseMs > 0) await waitAtMost(clock, pauseMs, aborted);
      if (signal.aborted) break;
      try {
        const comparison = await runTask(step, { key: census.key, ownsChangelog }, { ...edges, runCommand });
        return { ...census, comparison, done: [...census.done, step.task] };
      } catch (error) {
        problem = describeFailure(error).slice(0, 512);
        log.warn({ path: step.path, task: step.task, problem }, 'a task that verifies a move has failed');
      }
    }
    return signal.aborted ? census : { ...census, problem };
  }

  function newCensus({ census: id, volume, volumeId, path }: Task): BrickCensus {
    const key = sha256Hex(filesystem.randomName() + filesystem.randomName()).slice(0, 32);
    return { id, volume, volumeId, path, key, done: [], running: null, problem: null, comparison: null };
  }

  return {
    of: (path) => censuses.get(path),

    async take(step, ownsChangelog) {
      const { path, task } = step;
      await jobs.get(path)?.();
      const known = censuses.get(path);
      const census = known?.id === step.census ? known : newCensus(step);
      censuses.set(path, { ...census, running: task });
      const stopping = new AbortController();
      const ended = attempt(step, census, ownsChangelog, stopping.signal).then(async (result) => {
        if (task === 'close' && result !== census) censuses.delete(path);
        else censuses.set(path, result);
        await save();
        jobs.delete(path);
      });
      jobs.set(path, () => {
        stopping.abort();
        return ended;
      });
      await waitAtMost(clock, patienceMs, ended);
    },

    withCensuses: (gluster) =>
      censuses.size === 0 ? gluster : { ...gluster, censuses: [...censuses.values()].slice(0, mostEntries) },

    async stop() {
      await Promise.all([...jobs.values()].map((stop) => stop()));
    },
  };
}

function parseCensuses(text: string | null): BrickCensus[] {
  const parsed = parseOrExplain('censuses', validator, text ?? '[]');
  if (parsed.ok) return parsed.value;
  throw new MortarError('bad-input', parsed.sentence);
}
