// Runs the tasks of a census in the background, and reports them.
import { join } from 'node:path';
import { Type } from 'typebox';
import { Compile } from '../../../../shared/model/compile.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { BrickCensus } from '../../../../shared/model/report/census.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { type JobEdges, newKey, openBrickJobs } from '../../jobs/brick-jobs.ts';
import { runTask, type TaskEdges } from './run-task.ts';

type Task = StepOf<'take-census'>;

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

export async function openCensusTaker(edges: TaskEdges & JobEdges): Promise<CensusTaker> {
  const jobs = await openBrickJobs<BrickCensus>(
    {
      file: join(edges.stateDirectory, 'censuses.json'),
      validator,
      failure: 'a task that verifies a move has failed',
    },
    edges,
  );
  const { records: censuses } = jobs;

  function newCensus({ census: id, volume, volumeId, path }: Task): BrickCensus {
    const key = newKey(edges.filesystem);
    return { id, volume, volumeId, path, key, done: [], running: null, problem: null, comparison: null };
  }

  return {
    of: (path) => censuses.get(path),

    async take(step, ownsChangelog) {
      const { path, task } = step;
      await jobs.stopAt(path);
      const known = censuses.get(path);
      const census = known?.id === step.census ? known : newCensus(step);
      await jobs.start(census, {
        task,
        isLast: task === 'close',
        pausesMs: pausesMs[task === 'compare' ? 'compare' : 'local'],
        run: async (runCommand) => ({
          comparison: await runTask(step, { key: census.key, ownsChangelog }, { ...edges, runCommand }),
          done: [...census.done, task],
        }),
      });
    },

    withCensuses: (gluster) =>
      censuses.size === 0 ? gluster : { ...gluster, censuses: [...censuses.values()].slice(0, mostEntries) },

    stop: jobs.stop,
  };
}
