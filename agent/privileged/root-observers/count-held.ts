// Estimates the number of files on a brick from a sample of its gfid store: `.glusterfs/AB/CD/` has one entry for each file and directory
// whose random gfid starts with ABCD. A part of the store therefore indicates the total. The same part has the same entries on all bricks
// of a subvolume, whatever else is on their disks.
import { join } from 'node:path';
import { unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';

/** The number of first bytes to count, step by step. */
const steps = [1, 4, 16, 64, 256];
/** Enough for a comparison; another step would read four times as much. */
const enough = 500;

/** A quarter of the difference at which the coordinator considers one brick of a set to be less complete than another. */
const slackShare = 0.005;
/** Maximum number of remembered bricks, equal to the limit of a report. */
const mostBricks = 1_000;

/** Returns the number of inodes in use on the filesystem of a path; null if that is unknown. */
export type CountInodes = (path: string) => Promise<number | null>;

/**
 * Creates a `countHeld` that remembers its results, because even a sample has hundreds of directories to read. A brick is only counted again
 * after so many inodes were taken or freed on its filesystem that the result may be another one.
 */
export function createHeldCounter(
  filesystem: Filesystem,
  countInodes: CountInodes,
): (path: string) => Promise<number[] | null> {
  const known = new Map<string, { inodes: number; held: number[] }>();
  return async (path) => {
    const inodes = await countInodes(path).catch(() => null);
    const before = known.get(path);
    if (before !== undefined && inodes !== null && Math.abs(inodes - before.inodes) <= slackOf(before.held))
      return before.held;
    const held = await countHeld(path, filesystem);
    if (known.size >= mostBricks) known.clear();
    if (inodes === null || held === null) known.delete(path);
    else known.set(path, { inodes, held });
    return held;
  };
}

/** The number of inodes that makes no difference to the estimate for a brick. */
function slackOf(held: readonly number[]): number {
  const files = (held.at(-1) ?? 0) * (256 / (steps[held.length - 1] ?? 256));
  return Math.floor(files * slackShare);
}

/** Returns the number of entries up to each step, ending with the first sufficient one; null if the store cannot be read. */
export async function countHeld(path: string, filesystem: Filesystem): Promise<number[] | null> {
  const counts: number[] = [];
  let count = 0;
  let byte = 0;
  try {
    // A brick with few files has few of the 256 directories, and each lookup of a missing one costs a disk access.
    const there = new Set(await filesystem.readdir(join(path, '.glusterfs')));
    for (const step of steps) {
      for (; byte < step; byte += 1) {
        const name = byte.toString(16).padStart(2, '0');
        if (there.has(name)) count += await countUnder(join(path, '.glusterfs', name), filesystem);
      }
      counts.push(count);
      if (count >= enough) break;
    }
  } catch {
    // The disk failed or this is not a brick, so the number is unknown, not 0.
    return null;
  }
  return counts;
}

async function countUnder(first: string, filesystem: Filesystem): Promise<number> {
  // A directory may have been removed with its last file.
  const namesIn = async (path: string) => (await unlessMissing(filesystem.readdir(path))) ?? [];
  let count = 0;
  for (const second of await namesIn(first)) count += (await namesIn(join(first, second))).length;
  return count;
}
