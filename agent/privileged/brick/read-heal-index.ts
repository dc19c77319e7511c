// Reads the heal index of a brick, which has a mark for each file that another brick lacks. While a server is down, all bricks of its peers
// can have huge indices, so the cost of a read is kept low. Each read can hang on a failed disk, so the caller must limit the time.
import { join } from 'node:path';
import { errorCodeOf } from '../../../shared/lib/errors.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { rootGfid } from '../../../shared/model/entry-names.ts';
import { mostBricks, mostPendingHeals } from '../../../shared/model/report/brick.ts';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { bookkeepingPaths } from './own-entries.ts';

export interface HealIndex {
  /** The number of marks, up to `mostPendingHeals`. */
  readonly count: number;
  /** Their names, which are gfids; null if there are too many. */
  readonly marks: readonly string[] | null;
  readonly isRootMarked: boolean;
}

type IndexEdges = Pick<HostEdges, 'filesystem' | 'runCommand'>;
type Marks = Pick<HealIndex, 'count' | 'marks'>;

/** The marks are hard links to a few files with this prefix. */
const basePrefix = 'xattrop-';
/** Each report reads the index. For a larger one, `find` needs a quarter of the CPU time of this process, and less than a reader. */
const mostReadHere = 512;
/** More than the files that clients write at the same time. */
const mostListed = 10_000;
const lineLength = rootGfid.length + 1;
/** With a short time limit, programs would pile up on a hanging disk. */
const findLimits = { timeoutMs: 7 * dayMs, maxOutputBytes: mostPendingHeals * lineLength };
const uncounted: Marks = { count: mostPendingHeals, marks: null };

/** Creates a `readHealIndex` that counts an index which is too large to list only after a change of its directory. */
export function createHealIndexReader(edges: IndexEdges): (path: string) => Promise<HealIndex | null> {
  const large = new Map<string, { readonly changedAt: number | undefined; readonly index: HealIndex }>();
  return async (path) => {
    const before = large.get(path);
    const status =
      before && (await edges.filesystem.lstat(join(path, bookkeepingPaths.healIndex)).catch(() => null));
    const changedAt = status?.ctimeMs;
    if (changedAt !== undefined && changedAt === before?.changedAt) return before.index;
    const index = await readHealIndex(path, edges);
    if (large.size > mostBricks) large.clear();
    if (index?.marks === null) large.set(path, { changedAt, index });
    else large.delete(path);
    return index;
  };
}

/** Returns the index of the brick at `path`; null if it cannot be read. */
export async function readHealIndex(path: string, edges: IndexEdges): Promise<HealIndex | null> {
  const directory = join(path, bookkeepingPaths.healIndex);
  const statOf = (name: string) => unlessMissing(edges.filesystem.lstat(join(directory, name)));
  try {
    const names = await readFirstNames(edges.filesystem, directory, mostReadHere + 1);
    const next = names[mostReadHere];
    if (next === undefined) {
      const marks = names.filter((name) => !name.startsWith(basePrefix));
      return { count: marks.length, marks, isRootMarked: marks.includes(rootGfid) };
    }
    const links = (await statOf(next))?.nlink ?? 0;
    const found = links > mostPendingHeals ? uncounted : await findMarks(directory, edges);
    return found && { ...found, isRootMarked: (await statOf(rootGfid)) !== null };
  } catch {
    // No index, no directory or a failed disk: the number is unknown, not 0.
    return null;
  }
}

async function findMarks(directory: string, { runCommand }: IndexEdges): Promise<Marks | null> {
  const tests = ['-mindepth', '1', '-maxdepth', '1', '!', '-name', `${basePrefix}*`];
  // All lines have the same length, so they can be counted without a string for each.
  const args = [directory, '-ignore_readdir_race', ...tests, '-printf', '%36.36f\\n'];
  try {
    const { code, stdout } = await runCommand({ file: '/usr/bin/find', args, ...findLimits });
    const count = Math.ceil(stdout.length / lineLength);
    return code === 0 ? { count, marks: count > mostListed ? null : stdout.split('\n', count) } : null;
  } catch (error) {
    if (errorCodeOf(error) === 'output-too-large') return uncounted;
    throw error;
  }
}
