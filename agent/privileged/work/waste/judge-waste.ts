// Counts and deletes the waste of a brick. The reader judges what this brick shows, and the other bricks are asked here which files still
// have a name. Each is mounted separately, because a set would hide a name that only one of its bricks has.
import { lstat } from 'node:fs/promises';
import { present } from '../../../../shared/lib/assert.ts';
import { isGoneInMount } from '../../../../shared/lib/errors.ts';
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { Trash, WasteAmount } from '../../../../shared/model/report/waste.ts';
import { mapAtMost } from '../../../../shared/runtime/map-at-most.ts';
import type { WithReader } from '../../brick/run-task.ts';
import { withMounts } from '../../mount/fresh-mounts.ts';
import type { MountEdges } from '../../mount/volume-graph.ts';
import type { Remains, WasteBrick, WasteList } from './waste-list.ts';

export interface WasteWork extends MountEdges, WithReader {
  readonly place: WasteBrick;
  /** Of the brick in `graph.bricks`. */
  readonly position: number;
  readonly signal?: AbortSignal;
}

/** Some 20 MB of memory, for as long as the brick has that much waste. */
const usualLength = 50_000;
/** A disk that is busy otherwise can take hours. */
const countLimits = { timeoutMs: 24 * hourMs, maxOutputBytes: 64 * 1024 ** 2, isIdle: true };
export const deleteLimits = { timeoutMs: 10 * minuteMs };
/** The process has only a few threads. */
const lookupsAtOnce = 2;

/** Lists the `length` largest entries, and estimates the rest. Throws unless all bricks that could have a name for them respond. */
export async function listWaste(work: WasteWork, length = usualLength): Promise<WasteList> {
  const { place, runTask, signal } = work;
  const limits = { ...countLimits, ...(signal && { signal }) };
  const owners = await namelessOwners(await runTask('waste-owners', place, limits), work);
  const { closed, examined, dropped, ...rest } = await runTask(
    'waste-find',
    { ...place, owners, length },
    limits,
  );
  const named = await namedElsewhere(closed.filter(isAskedInCount), work);
  const entries = closed.filter((each) => !named.has(each));
  const share = entries.length / Math.max(1, examined);
  const unlisted = { inodes: Math.round(dropped.inodes * share), bytes: Math.round(dropped.bytes * share) };
  return { ...rest, entries, unlisted, trash: await runTask('trash-count', place, limits) };
}

/** Returns what was deleted. `spared` are the files that other servers use. Deletes nothing unless all bricks respond. */
export async function deleteWaste(
  entries: readonly Remains[],
  spared: readonly string[],
  work: WasteWork,
): Promise<WasteAmount> {
  const named = await namedElsewhere(entries, work);
  const remains = entries.filter((each) => !named.has(each));
  return work.runTask('waste-delete', { ...work.place, remains, spared }, deleteLimits);
}

/** No order lasts much longer. */
const emptyingMs = 5 * minuteMs;

/** Deletes the files of `approved`, and returns how many are left. Null if there are more of them than it says; all stay then. */
export async function deleteTrash(
  approved: Pick<Trash, 'before' | 'inodes'>,
  work: WasteWork,
): Promise<number | null> {
  const { graph, position, runTask, signal } = work;
  const limits = { ...deleteLimits, ...(signal && { signal }) };
  const place = { ...work.place, before: approved.before };
  const count = async (): Promise<number> => (await runTask('trash-count', place, limits)).inodes;
  if ((await count()) > approved.inodes) return null;
  await withMounts(work, async ({ rootOf }) => {
    const root = await rootOf(present(graph.bricks[position], 'the brick').client);
    const volumeRoot = await rootOf(graph.distribute);
    await runTask('trash-empty', { ...place, root, volumeRoot, forMs: emptyingMs }, limits);
  });
  return count();
}

/** Only the repair asks for the others: a lookup deletes a symbolic link without a name, and GlusterFS empties the landfill in any case. */
function isAskedInCount({ kind, isSymlink }: Remains): boolean {
  return (kind === 'orphans' || kind === 'deleted') && !isSymlink;
}

/** Those of `remains` that belong to a file with a name on another brick. */
async function namedElsewhere(remains: readonly Remains[], work: WasteWork): Promise<Set<Remains>> {
  const asked = [...new Set(remains.flatMap(({ files }) => files))];
  const nameless = new Set(await namelessElsewhere(asked, work));
  return new Set(remains.filter(({ files }) => files.some((file) => !nameless.has(file))));
}

/** Most files with shards on this brick have a name on another subvolume, and a single mount of the volume shows that. */
async function namelessOwners(gfids: readonly string[], work: WasteWork): Promise<readonly string[]> {
  const { bricks, distribute } = work.graph;
  const hasOneSet = bricks.every(({ subvolume }) => subvolume === bricks[0]?.subvolume);
  return namelessElsewhere(hasOneSet ? gfids : await namelessIn(distribute, gfids, work, () => true), work);
}

async function namelessElsewhere(gfids: readonly string[], work: WasteWork): Promise<readonly string[]> {
  let left = gfids;
  for (const { client } of work.graph.bricks.toSpliced(work.position, 1))
    left = await namelessIn(client, left, work, isGoneInMount);
  return left;
}

/** A mount does not count the handle among the links of a file. */
async function namelessIn(
  part: string,
  gfids: readonly string[],
  work: WasteWork,
  isAbsent: (error: unknown) => boolean,
): Promise<string[]> {
  if (gfids.length === 0) return [];
  return withMounts(work, async ({ rootOf }) => {
    const directory = `${await rootOf(part)}/.gfid`;
    const answers = await mapAtMost(lookupsAtOnce, gfids, (gfid) => {
      work.signal?.throwIfAborted();
      return lstat(`${directory}/${gfid}`).then(
        (stats) => !stats.isDirectory() && stats.nlink === 0,
        (error: unknown) => isAbsent(error) || Promise.reject(error),
      );
    });
    // After the end of the mount, every path is missing.
    await lstat(directory);
    return gfids.filter((_, at) => answers[at]);
  });
}
