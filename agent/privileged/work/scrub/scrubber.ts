// Runs the tasks of scrubs in the background, and reports them with their progress.
import { join } from 'node:path';
import { Type } from 'typebox';
import { Compile } from '../../../../shared/model/compile.ts';
import type { ScrubBrick } from '../../../../shared/model/plan/scrub-steps.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { BrickScrub, mostDifferenceBytes, ScrubProgress } from '../../../../shared/model/report/scrub.ts';
import { parseOrExplain } from '../../../../shared/protocol/valid-json.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { readTextOrNull } from '../../../../shared/runtime/files.ts';
import { type JobEdges, newKey, openBrickJobs } from '../../jobs/brick-jobs.ts';
import { progressFileOf, runTask, type TaskEdges } from './run-task.ts';

/** Before each attempt. */
const pausesMs = [0, 2_000, 20_000];
const validators = { parts: Compile(Type.Array(BrickScrub)), progress: Compile(ScrubProgress) };

export interface Scrubber {
  /** The part of the brick at `path`, if it has one. */
  of(path: string): BrickScrub | undefined;
  /** Stops the task of the brick. Unless it is a pause, starts the new one and waits for it briefly. */
  take(step: ScrubBrick): Promise<void>;
  /** Adds `scrubs` to `gluster`. */
  withScrubs(gluster: Gluster): Promise<Gluster>;
  stop(): Promise<void>;
}

export async function openScrubber(edges: TaskEdges & JobEdges): Promise<Scrubber> {
  const { log, filesystem, stateDirectory } = edges;
  const jobs = await openBrickJobs<BrickScrub>(
    {
      file: join(stateDirectory, 'scrubs.json'),
      validator: validators.parts,
      failure: 'a task of a scrub has failed',
    },
    edges,
  );
  const { records: parts } = jobs;

  function newPart({ scrub: id, volume, volumeId, path }: ScrubBrick): BrickScrub {
    const key = newKey(filesystem);
    const nothing = { running: null, progress: null, problem: null, result: null };
    return { id, volume, volumeId, path, key, listed: 0, ...nothing };
  }

  /** A file that is being written gives the last known progress. */
  async function withProgress(part: BrickScrub): Promise<BrickScrub> {
    if (part.listed > 0) return part;
    const text = await readTextOrNull(filesystem, progressFileOf(part, stateDirectory), 1024).catch(
      () => null,
    );
    const parsed = parseOrExplain('the progress', validators.progress, text ?? '');
    if (parsed.ok) part.progress = parsed.value;
    return part;
  }

  function forgetProgress(part: BrickScrub): Promise<unknown> {
    const path = progressFileOf(part, stateDirectory);
    return filesystem.rm(path, { force: true }).catch(warnOfFailure(log, `cannot delete ${path}`));
  }

  return {
    of: (path) => parts.get(path),

    async take(step) {
      const { path, task } = step;
      await jobs.stopAt(path);
      if (task === 'pause') return;
      const known = parts.get(path);
      const part = known?.id === step.scrub ? { ...known, problem: null } : newPart(step);
      if (known !== undefined && known.key !== part.key) await forgetProgress(known);
      // The key names the checkpoint.
      if (known?.key !== part.key) await jobs.store(part);
      await jobs.start(part, {
        task,
        isLast: task === 'close',
        pausesMs,
        async run(runCommand) {
          if (task === 'close') await forgetProgress(part);
          const result = await runTask(step, part, { ...edges, runCommand });
          if (result.listed === 1) await forgetProgress(part);
          return result;
        },
      });
    },

    async withScrubs(gluster) {
      if (parts.size === 0) return gluster;
      const scrubs = await Promise.all([...parts.values()].slice(0, mostEntries).map(withProgress));
      return { ...gluster, scrubs: withinOneMessage(scrubs) };
    },

    stop: jobs.stop,
  };
}

/** All bricks share the room for differences. Those that are left out follow when others are repaired. */
function withinOneMessage(scrubs: readonly BrickScrub[]): BrickScrub[] {
  const share = mostDifferenceBytes / scrubs.filter(({ result }) => result?.differences.length).length;
  return scrubs.map((part) => {
    if (part.result === null) return part;
    let bytes = 0;
    const differences = part.result.differences.filter((difference) => {
      bytes += Buffer.byteLength(JSON.stringify(difference));
      return bytes <= share;
    });
    return { ...part, result: { ...part.result, differences } };
  });
}
