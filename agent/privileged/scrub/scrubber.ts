// Runs the tasks of scrubs in the background, one at a time for each brick, and reports them. A task that a pause or a restart has
// interrupted is neither running nor done, so the coordinator orders it again.
import { join } from 'node:path';
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { Compile } from '../../../shared/model/compile.ts';
import type { ScrubBrick } from '../../../shared/model/plan/scrub-steps.ts';
import { type Gluster, mostEntries } from '../../../shared/model/report/gluster.ts';
import { BrickScrub, mostDifferenceBytes, ScrubProgress } from '../../../shared/model/report/scrub.ts';
import { parseOrExplain } from '../../../shared/protocol/valid-json.ts';
import { waitAtMost } from '../../../shared/runtime/clock.ts';
import { describeFailure, warnOfFailure } from '../../../shared/runtime/failures.ts';
import { readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { progressFileOf, runTask, type TaskEdges } from './run-task.ts';

/** The order waits this long, so that the report which follows it shows the end of a short task. */
const patienceMs = 10_000;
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

export async function openScrubber(
  edges: TaskEdges & Pick<HostEdges, 'clock' | 'log' | 'filesystem'>,
): Promise<Scrubber> {
  const { clock, log, filesystem, stateDirectory } = edges;
  const file = join(stateDirectory, 'scrubs.json');
  const stored = await readTextOrNull(filesystem, file, 64 * 1024 ** 2)
    .then(parseParts)
    .catch(warnOfFailure(log, `cannot read ${file}`));
  const parts = new Map<string, BrickScrub>((stored ?? []).map((part) => [part.path, part]));
  const jobs = new Map<string, () => Promise<void>>();
  let saved: Promise<unknown> = Promise.resolve();

  function save(): Promise<unknown> {
    const text = (): string =>
      JSON.stringify([...parts.values()].map((part) => ({ ...part, running: null })));
    saved = saved
      .then(() => writeFileDurably(filesystem, file, text(), { mode: 0o600 }))
      .catch(warnOfFailure(log, `cannot write ${file}`));
    return saved;
  }

  /** Null if it was stopped. */
  async function attempt(
    step: ScrubBrick,
    part: BrickScrub,
    signal: AbortSignal,
  ): Promise<BrickScrub | null> {
    const runCommand: RunCommand = (command) => edges.runCommand({ ...command, signal });
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
    let problem = '';
    for (const pauseMs of pausesMs) {
      if (pauseMs > 0) await waitAtMost(clock, pauseMs, aborted);
      if (signal.aborted) return null;
      try {
        return { ...part, ...(await runTask(step, part, { ...edges, runCommand })) };
      } catch (error) {
        if (signal.aborted) return null;
        problem = describeFailure(error).slice(0, 512);
        log.warn({ path: step.path, task: step.task, problem }, 'a task of a scrub has failed');
      }
    }
    return { ...part, problem };
  }

  function newPart({ scrub: id, volume, volumeId, path }: ScrubBrick): BrickScrub {
    const key = sha256Hex(filesystem.randomName() + filesystem.randomName()).slice(0, 32);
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
      await jobs.get(path)?.();
      if (task === 'pause') return;
      const known = parts.get(path);
      const part = known?.id === step.scrub ? { ...known, problem: null } : newPart(step);
      if (known !== undefined && known.key !== part.key) await forgetProgress(known);
      parts.set(path, { ...part, running: task });
      // The key names the checkpoint.
      if (known?.key !== part.key) await save();
      const stopping = new AbortController();
      const ended = attempt(step, part, stopping.signal).then(async (result) => {
        const isClosed = task === 'close' && result !== null;
        if (isClosed || result?.listed === 1) await forgetProgress(part);
        if (isClosed) parts.delete(path);
        else parts.set(path, result ?? part);
        await save();
        jobs.delete(path);
      });
      jobs.set(path, () => {
        stopping.abort();
        return ended;
      });
      await waitAtMost(clock, patienceMs, ended);
    },

    async withScrubs(gluster) {
      if (parts.size === 0) return gluster;
      const scrubs = await Promise.all([...parts.values()].slice(0, mostEntries).map(withProgress));
      return { ...gluster, scrubs: withinOneMessage(scrubs) };
    },

    async stop() {
      await Promise.all([...jobs.values()].map((stop) => stop()));
    },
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

function parseParts(text: string | null): BrickScrub[] {
  const parsed = parseOrExplain('scrubs', validators.parts, text ?? '[]');
  if (parsed.ok) return parsed.value;
  throw new MortarError('bad-input', parsed.sentence);
}
