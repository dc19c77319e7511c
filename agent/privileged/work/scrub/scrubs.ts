// Runs the tasks of scrubs in the background, one at a time for each brick, and reports them with their progress.

import { join } from 'node:path';
import { Type } from 'typebox';
import { present } from '../../../../shared/lib/assert.ts';
import { dayMs, hourMs } from '../../../../shared/lib/time.ts';
import type { ScrubBrick } from '../../../../shared/model/plan/scrub-steps.ts';
import { type Gluster, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { BrickScrub, mostDifferenceBytes, ScrubProgress } from '../../../../shared/model/report/scrub.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { newListKey } from '../../brick/list-key.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile, type StateEdges } from '../../host/state-file.ts';
import type { JobTools } from '../../jobs/job.ts';
import { patienceMs, type WithRunner } from '../../jobs/runner.ts';
import type { Scanner } from '../scan/scanner.ts';

const retryPausesMs = [2_000, 20_000];
/** Just below the longest timer of Node. The next attempt goes on from there. */
const listing = { timeoutMs: 24 * dayMs, maxOutputBytes: 4 * 1024 ** 2 };
const visiting = { timeoutMs: dayMs, maxOutputBytes: 2 * mostDifferenceBytes, unit: [] };
const Parts = Type.Array(BrickScrub);

export interface Scrubs {
  /** The part of the brick at `path`, if it has one. */
  of(path: string): BrickScrub | undefined;
  /** Stops the task of the brick. Unless it is a pause, starts the new one and waits for it briefly. */
  take(step: ScrubBrick): Promise<void>;
  /** Adds `scrubs` to `gluster`. */
  withScrubs(gluster: Gluster): Promise<Gluster>;
}

interface ScrubEdges extends StateEdges, WithRunner, Pick<HostEdges, 'log' | 'storeDirectory'> {
  readonly suspect: Scanner['suspect'];
}

export async function openScrubs(edges: ScrubEdges): Promise<Scrubs> {
  const jobs = await edges.runner.addStored<ScrubBrick, BrickScrub>(
    {
      failure: 'a task of a scrub has failed',
      keyOf: ({ path }) => path,
      run: (step, tools) => tools.retry(retryPausesMs, () => runStep(step, tools, edges)),
      ifFailed: (problem, { task }, part) => (part && task !== 'close' ? { ...part, problem } : undefined),
    },
    openStateFile(edges, { name: 'scrubs.json', schema: Parts, ifDamaged: 'throw' }),
    ({ path }) => path,
  );

  function withTask(part: BrickScrub): BrickScrub {
    const job = jobs.of(part.path);
    if (job?.status !== 'running' || job.input.task === 'pause') return { ...part, running: null };
    const { task, scope } = job.input;
    return { ...part, running: task, ...(scope && { bytesPerSecond: scope.bytesPerSecond }) };
  }

  async function withProgress(part: BrickScrub): Promise<BrickScrub> {
    if (part.listed > 0) return part;
    return {
      ...part,
      progress: await progressFileOf(part, edges)
        .read()
        .catch(() => null),
    };
  }

  return {
    of(path) {
      const part = jobs.resultOf(path);
      return part && withTask(part);
    },

    async take(step) {
      const { path, task, scrub: id, volume, volumeId } = step;
      await jobs.stop(path);
      if (task === 'pause') return;
      const known = jobs.resultOf(path);
      if (known !== undefined && known.id !== id) await forgetProgress(known, edges);
      const nothing = { listed: 0, running: null, progress: null, result: null };
      const part =
        known?.id === id ? known : { id, volume, volumeId, path, key: newListKey(edges), ...nothing };
      // The key names the checkpoint, so it is stored first.
      await jobs.setResult(path, { ...part, problem: null });
      jobs.start(step);
      await jobs.waitFor(path, patienceMs);
    },

    async withScrubs(gluster) {
      const parts = jobs.results().slice(0, mostEntries).map(withTask);
      if (parts.length === 0) return gluster;
      return { ...gluster, scrubs: withinOneMessage(await Promise.all(parts.map(withProgress))) };
    },
  };
}

/** Returns the part of the brick after the task, which `close` ends. Throws MortarError. */
async function runStep(
  step: ScrubBrick,
  { last, runTask }: JobTools<BrickScrub>,
  edges: ScrubEdges,
): Promise<BrickScrub | undefined> {
  const { path: brick, volume, volumeId } = step;
  const part = present(last, 'the part of a brick in a scrub');
  if (step.task === 'close') {
    await forgetProgress(part, edges);
    await runTask('scrub-close', { brick, volumeId }, { timeoutMs: hourMs });
    return undefined;
  }
  const scope = present(step.scope, 'the scope of a scrub');
  const volfile = join(edges.storeDirectory, `vols/${volume}/trusted-${volume}.tcp-fuse.vol`);
  const task = {
    brick,
    volumeId,
    key: part.key,
    scope,
    volfile,
    progressFile: progressFileOf(part, edges).path,
  };
  if (step.task === 'compare') return { ...part, result: await runTask('scrub-compare', task, visiting) };
  if (scope.round > 1) {
    await runTask('scrub-fetch', task, visiting);
    await runTask('scrub-look', task, listing);
    return { ...part, listed: scope.round };
  }
  const { entries = 0, bytes = 0, foreign = [] } = (await runTask('scrub-list', task, listing)) ?? {};
  // Only the repair of tampered files handles these, and the scan may need days to reach them.
  edges.suspect({ volumeId, path: brick }, foreign);
  await forgetProgress(part, edges);
  return { ...part, listed: 1, progress: { entries, bytes, percent: 100, leftMs: 0 } };
}

/** The reader writes it during the first round. */
function progressFileOf({ key }: BrickScrub, edges: StateEdges) {
  return openStateFile(edges, { name: `scrub-${key}.json`, schema: ScrubProgress, ifDamaged: 'ignore' });
}

function forgetProgress(part: BrickScrub, edges: ScrubEdges): Promise<void> {
  const file = progressFileOf(part, edges);
  return file.remove().catch(warnOfFailure(edges.log, `cannot delete ${file.path}`));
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
