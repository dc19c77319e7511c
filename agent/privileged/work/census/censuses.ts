// Runs the tasks of a census in the background, one at a time for each brick, and reports them.
import { join } from 'node:path';
import { Type } from 'typebox';
import { present } from '../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import { Compile } from '../../../../shared/model/compile.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { BrickCensus, Comparison } from '../../../../shared/model/report/census.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { describeMismatch } from '../../../../shared/protocol/valid-json.ts';
import { newListKey } from '../../brick/list-key.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile, type StateEdges } from '../../host/state-file.ts';
import type { JobTools } from '../../jobs/job.ts';
import { patienceMs, type WithRunner } from '../../jobs/runner.ts';

type Step = StepOf<'take-census'>;
type Task = Step & { readonly ownsChangelog: boolean };
type CensusEdges = StateEdges & WithRunner & Pick<HostEdges, 'storeDirectory'>;

/** A full brick must not delay its removal, but a comparison outlasts the reboot of another server. */
const retryPausesMs = { local: [2_000, 20_000], compare: [10_000, 60_000, 300_000] };
const Parts = Type.Array(BrickCensus);
const validComparison = Compile(Comparison);

export interface Censuses {
  /** The census of the brick at `path`, if it has one. */
  of(path: string): BrickCensus | undefined;
  /** Starts the task in place of any other of its brick, and waits for it briefly. */
  take(step: Step, ownsChangelog: boolean): Promise<void>;
  /** Adds `censuses` to `gluster`. */
  withCensuses(gluster: Gluster): Gluster;
}

export async function openCensuses(edges: CensusEdges): Promise<Censuses> {
  const jobs = await edges.runner.addStored<Task, BrickCensus>(
    {
      failure: 'a task that verifies a move has failed',
      keyOf: ({ path }) => path,
      run: (step, tools) =>
        tools.retry(retryPausesMs[step.task === 'compare' ? 'compare' : 'local'], () =>
          runStep(step, tools, edges),
        ),
      ifFailed: (problem, { task }, census) =>
        census && task !== 'close' ? { ...census, problem } : undefined,
    },
    openStateFile(edges, { name: 'censuses.json', schema: Parts, ifDamaged: 'throw' }),
    ({ path }) => path,
  );

  function withTask(census: BrickCensus): BrickCensus {
    const job = jobs.of(census.path);
    return { ...census, running: job?.status === 'running' ? job.input.task : null };
  }

  return {
    of(path) {
      const census = jobs.resultOf(path);
      return census && withTask(census);
    },

    async take(step, ownsChangelog) {
      const { census: id, volume, volumeId, path } = step;
      await jobs.stop(path);
      if (jobs.resultOf(path)?.id !== id) {
        const nothing = { done: [], running: null, problem: null, comparison: null };
        await jobs.setResult(path, { id, volume, volumeId, path, key: newListKey(edges), ...nothing });
      }
      jobs.start({ ...step, ownsChangelog });
      await jobs.waitFor(path, patienceMs);
    },

    withCensuses(gluster) {
      const censuses = jobs.results().slice(0, mostEntries).map(withTask);
      return censuses.length === 0 ? gluster : { ...gluster, censuses };
    },
  };
}

/** Returns the census of the brick after the task, which `close` ends. Throws MortarError. */
async function runStep(
  { task, path, volume, volumeId, ownsChangelog, sources = [] }: Task,
  { last, runTask }: JobTools<BrickCensus>,
  { stateDirectory, storeDirectory }: CensusEdges,
): Promise<BrickCensus | undefined> {
  const census = present(last, 'the census of a brick');
  const volfile = join(storeDirectory, `vols/${volume}/trusted-${volume}.tcp-fuse.vol`);
  const report = join(stateDirectory, `moves/${census.id}.txt`);
  const result = await runTask(
    'census',
    { task, brick: path, volumeId, key: census.key, ownsChangelog, volfile, report, sources },
    { timeoutMs: task === 'open' ? 10 * minuteMs : 7 * dayMs, ...(task === 'compare' && { unit: [] }) },
  );
  if (task === 'close') return undefined;
  const done = [...census.done, task];
  if (task !== 'compare') return { ...census, done, comparison: null };
  if (validComparison.Check(result)) return { ...census, done, comparison: result };
  throw new MortarError('command-failed', describeMismatch('the comparison', validComparison, result));
}
