// Estimates the number of files on a brick from a sample of its gfid store: `.glusterfs/AB/CD/` has one entry for each file and directory
// whose random gfid starts with ABCD. A part of the store therefore indicates the total. The same part has the same entries on all bricks
// of a subvolume, whatever else is on their disks.
import { join } from 'node:path';
import { dayMs } from '../../../shared/lib/time.ts';
import { estimateFiles, heldSteps } from '../../../shared/model/report/brick.ts';
import type { HostEdges } from '../host/host-edges.ts';

/** Enough for a comparison; another step would read four times as much. */
const enough = 500;
/**
 * A look does not wait for a slow count, and starts no other while it runs. With a short time limit, programs would pile up on a hanging
 * disk. `find` prints one character per entry, so the output limit allows four billion files.
 */
const findLimits = { timeoutMs: 7 * dayMs, maxOutputBytes: 16 * 1024 * 1024 };

/** A quarter of the difference at which the coordinator considers one brick of a set to be less complete than another. */
const slackShare = 0.005;
/** Maximum number of remembered bricks, equal to the limit of a report. */
const mostBricks = 1_000;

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
): (path: string) => Promise<number[] | null> {
  const known = new Map<string, { inodes: number; held: number[] }>();
  return async (path) => {
    const inodes = await countInodes(path).catch(() => null);
    const before = known.get(path);
    if (before !== undefined && inodes !== null && Math.abs(inodes - before.inodes) <= slackOf(before.held))
      return before.held;
    const held = await countHeld(path, edges);
    if (known.size >= mostBricks) known.clear();
    if (inodes === null || held === null) known.delete(path);
    else known.set(path, { inodes, held });
    return held;
  };
}

/** The number of inodes that makes no difference to the estimate for a brick. */
function slackOf(held: readonly number[]): number {
  return Math.floor(estimateFiles(held) * slackShare);
}

/** Returns the number of entries up to each step, ending with the first sufficient one; null if the store cannot be read. */
export async function countHeld(path: string, edges: CountEdges): Promise<number[] | null> {
  const perPrefix: number[] = [];
  const counts: number[] = [];
  for (const step of heldSteps) {
    if (perPrefix.length < step) {
      const more = await countPerPrefix(
        join(path, '.glusterfs'),
        perPrefix.length,
        likelyStep(perPrefix),
        edges,
      );
      // The disk failed or this is not a brick, so the number is unknown, not 0.
      if (more === null) return null;
      perPrefix.push(...more);
    }
    const count = sum(perPrefix.slice(0, step));
    counts.push(count);
    if (count >= enough) break;
  }
  return counts;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The step that will probably be sufficient. Reading up to it at once saves starting a program for each step. */
function likelyStep(perPrefix: readonly number[]): number {
  return heldSteps.find((step) => sum(perPrefix) * step >= enough * perPrefix.length) ?? 256;
}

/** Returns the number of entries for each prefix in [from, to). `find` needs half the CPU time of Node for this. */
async function countPerPrefix(
  store: string,
  from: number,
  to: number,
  { filesystem, runCommand }: CountEdges,
): Promise<number[] | null> {
  const names = Array.from({ length: to - from }, (_, at) => (from + at).toString(16).padStart(2, '0'));
  try {
    const existing = [...new Set(await filesystem.readdir(store)).intersection(new Set(names))];
    if (existing.length === 0) return names.map(() => 0);
    // Prints only the depth of each entry: 0 for AB, 1 for AB/CD, and 2 for a gfid. The 0 of /dev/null proves that the output is complete.
    const options = ['-ignore_readdir_race', '-maxdepth', '2', '-printf', '%d'];
    const args = [...existing.map((name) => `${store}/${name}`), '/dev/null', ...options];
    const { code, stdout } = await runCommand({ file: '/usr/bin/find', args, ...findLimits });
    const [, ...runs] = stdout.replaceAll('1', '').split('0');
    if (code !== 0 || runs.length !== existing.length + 1) return null;
    return names.map((name) => runs[existing.indexOf(name)]?.length ?? 0);
  } catch {
    return null;
  }
}
