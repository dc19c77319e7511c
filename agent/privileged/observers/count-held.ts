// Estimates the number of files on a brick from a sample of its gfid store: `.glusterfs/AB/CD/` has one entry for each file and directory
// whose random gfid starts with ABCD. A part of the store therefore indicates the total. The same part has the same entries on all bricks
// of a subvolume, whatever else is on their disks. A report can need this, so it starts `find`, which needs half the CPU time of Node for
// these directories, and less than the start of a reader.
import { join } from 'node:path';
import { dayMs } from '../../../shared/lib/time.ts';
import { estimateFiles, heldSteps } from '../../../shared/model/report/brick.ts';
import { handleStore } from '../brick/handles.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** Enough for a comparison; another step would read four times as much. */
const enough = 500;
/** The directories of a smaller brick take no time worth an estimate. */
const leastEntries = 1_000;
/**
 * A look does not wait for a slow count, and starts no other while it runs. With a short time limit, programs would pile up on a hanging
 * disk. `find` prints one character per entry, so the output limit allows four billion files.
 */
const findLimits = { timeoutMs: 7 * dayMs, maxOutputBytes: 16 * 1024 * 1024 };

/** A quarter of the difference at which the coordinator considers one brick of a set to be less complete than another. */
const slackShare = 0.005;
/** Maximum number of remembered bricks, equal to the limit of a report. */
const mostBricks = 1_000;

export interface Held {
  /** The number of entries up to each step, ending with the first sufficient one. */
  readonly held: number[];
  /** An estimate for the whole brick. */
  readonly directories?: number;
}

interface Counted {
  readonly entries: number;
  readonly directories: number;
}

type CountEdges = Pick<HostEdges, 'filesystem' | 'runCommand'>;

/** Returns the number of inodes in use on the filesystem of a path; null if that is unknown. */
export type CountInodes = (path: string) => Promise<number | null>;

/**
 * Creates a `countHeld` that remembers its results, because even a sample has hundreds of directories to read. A brick is only counted again
 * after so many inodes were taken or freed on its filesystem that the result may be another one.
 */
export function createHeldCounter(
  edges: CountEdges,
  countInodes: CountInodes,
): (path: string) => Promise<Held | null> {
  const known = new Map<string, { inodes: number; sample: Held }>();
  return async (path) => {
    const inodes = await countInodes(path).catch(() => null);
    const before = known.get(path);
    if (before !== undefined && inodes !== null && Math.abs(inodes - before.inodes) <= slackOf(before.sample))
      return before.sample;
    const sample = await countHeld(path, edges);
    if (known.size >= mostBricks) known.clear();
    if (inodes === null || sample === null) known.delete(path);
    else known.set(path, { inodes, sample });
    return sample;
  };
}

/** The number of inodes that makes no difference to the estimate for a brick. */
function slackOf({ held }: Held): number {
  return Math.floor(estimateFiles(held) * slackShare);
}

/** Returns null if the store cannot be read. */
export async function countHeld(path: string, edges: CountEdges): Promise<Held | null> {
  const perPrefix: Counted[] = [];
  const held: number[] = [];
  let directories = 0;
  for (const step of heldSteps) {
    if (perPrefix.length < step) {
      const more = await countPerPrefix(
        join(path, handleStore),
        perPrefix.length,
        likelyStep(perPrefix),
        edges,
      );
      // The disk failed or this is not a brick, so the number is unknown, not 0.
      if (more === null) return null;
      perPrefix.push(...more);
    }
    const count = sum(perPrefix.slice(0, step), 'entries');
    held.push(count);
    directories = (sum(perPrefix.slice(0, step), 'directories') * 256) / step;
    if (count >= enough) break;
  }
  return estimateFiles(held) < leastEntries ? { held } : { held, directories };
}

function sum(counts: readonly Counted[], of: keyof Counted): number {
  return counts.reduce((total, each) => total + each[of], 0);
}

/** The step that will probably be sufficient. Reading up to it at once saves starting a program for each step. */
function likelyStep(perPrefix: readonly Counted[]): number {
  return heldSteps.find((step) => sum(perPrefix, 'entries') * step >= enough * perPrefix.length) ?? 256;
}

/** For each prefix in [from, to). */
async function countPerPrefix(
  store: string,
  from: number,
  to: number,
  { filesystem, runCommand }: CountEdges,
): Promise<Counted[] | null> {
  const names = Array.from({ length: to - from }, (_, at) => (from + at).toString(16).padStart(2, '0'));
  try {
    const existing = [...new Set(await filesystem.readdir(store)).intersection(new Set(names))];
    if (existing.length === 0) return names.map(() => countedIn(''));
    // Prints 0 for AB, 1 for AB/CD, d for the handle of a directory, and 2 for any other. The 0 of /dev/null proves that the output is complete.
    const ofDirectory = ['-type', 'l', '-links', '1', '!', '-name', '00000000-*', '-printf', 'd'];
    const options = ['-ignore_readdir_race', '-maxdepth', '2', ...ofDirectory, '-o', '-printf', '%d'];
    const args = [...existing.map((name) => `${store}/${name}`), '/dev/null', ...options];
    const { code, stdout } = await runCommand({ file: '/usr/bin/find', args, ...findLimits });
    const [, ...runs] = stdout.replaceAll('1', '').split('0');
    if (code !== 0 || runs.length !== existing.length + 1) return null;
    return names.map((name) => countedIn(runs[existing.indexOf(name)] ?? ''));
  } catch {
    return null;
  }
}

function countedIn(letters: string): Counted {
  return { entries: letters.length, directories: letters.replaceAll('2', '').length };
}
