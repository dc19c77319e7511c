// Marks and records the directories of a volume before an add-brick. The marks stay on the bricks, so a job that starts again only reads
// what is done.
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import type { RunTask, WithReader } from '../../brick/run-task.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { change, chooseSliceWidth, limits, listSlice, ownBrickOf } from './ask-reader.ts';
import {
  allGfids,
  type BusyDirectory,
  busiestOf,
  compare,
  type Directory,
  type ListedDirectory,
  type Slice,
  slicesOf,
} from './directory.ts';
import type { JobEdges } from './jobs.ts';
import type { Expansion, RecordStore } from './record-store.ts';

/** Clients create directories during each pass. Those of a pass this short are left to the watch during the add-brick. */
const shortPassMs = 3_000;
const mostPasses = 5;
/** Those of a longer one may be too many for one list. */
const longPassMs = 300_000;
const watchPauseMs = 50;
/** Clients go on without the new bricks until they have connected to them. */
const clientsFollowMs = 3_000;
/** The order must end even if the disk hangs. */
const watchTimeoutMs = 30_000;

/** GlusterFS marks the directories of larger volumes itself. */
export function needsMarks(volume: VolumeInfo): boolean {
  return volume.bricks.length === subvolumeSize(volume);
}

/** Marks the directories that were created after `since`, ms since 1970. */
export async function markSince(
  volume: VolumeInfo,
  since: number,
  { runTask, advance }: JobEdges,
): Promise<void> {
  await markRoot(volume, runTask);
  for (const slice of slicesOf(await chooseSliceWidth(volume, runTask))) {
    await mark(volume, await listSlice(volume, { ...slice, since }, runTask), runTask);
    advance(slice);
  }
}

/** Writes all directories to `store`, and marks those that need it. */
export async function recordDirectories(
  volume: VolumeInfo,
  store: RecordStore,
  edges: JobEdges,
): Promise<Expansion> {
  const { clock, runTask } = edges;
  await store.clear();
  if (needsMarks(volume)) await markRoot(volume, runTask);
  const sliceWidth = await chooseSliceWidth(volume, runTask);
  const listedAt = clock.now();
  let busy: BusyDirectory[] = [];
  for (const slice of slicesOf(sliceWidth)) {
    const directories = await listMarked(volume, slice, runTask);
    await store.writeSlice(slice, directories);
    busy = busiestOf([...busy, ...directories]);
    edges.advance(slice);
  }
  const expansion: Expansion = {
    volume: volume.name,
    sliceWidth,
    listedAt,
    recent: new Map(),
    busy,
  };
  for (let pass = 0; pass < mostPasses && clock.now() - expansion.listedAt > shortPassMs; pass += 1)
    await catchUp(volume, expansion, edges);
  return expansion;
}

/** Marks the directories that clients have created since the last pass, and adds them to `expansion`. */
export async function catchUp(
  volume: VolumeInfo,
  expansion: Expansion,
  { clock, runTask }: JobEdges,
): Promise<void> {
  const listedAt = clock.now();
  const since = expansion.listedAt;
  for (const slice of listedAt - since < longPassMs ? [allGfids] : slicesOf(expansion.sliceWidth)) {
    const directories = await listMarked(volume, { ...slice, since }, runTask);
    for (const directory of directories) expansion.recent.set(directory.gfid, directory);
    expansion.busy = busiestOf([...expansion.busy, ...directories]);
  }
  expansion.listedAt = listedAt;
}

/**
 * Returns the result of `add`, and records the directories that clients create until they have seen the new bricks. These cannot be marked
 * any more, so a reset can only be undone.
 */
export async function watchDirectories<T>(
  volume: VolumeInfo,
  expansion: Expansion,
  add: () => Promise<T>,
  { clock, log, runTask }: Pick<HostEdges, 'clock' | 'log'> & WithReader,
): Promise<T> {
  const part = { ...allGfids, since: expansion.listedAt };
  const runBriefly: RunTask = (task, input) => runTask(task, input, { ...limits, timeoutMs: watchTimeoutMs });
  let endsAt = Number.POSITIVE_INFINITY;

  async function record(): Promise<void> {
    compare(expansion.recent, await listSlice(volume, part, runBriefly));
  }

  async function watch(): Promise<void> {
    while (await wait(clock, watchPauseMs).then(() => clock.elapsed() < endsAt)) await record();
  }

  // All older directories are protected, so the change goes ahead. A reset of a newer one is reported.
  function warn(error: unknown): void {
    log.warn({ error: describeFailure(error) }, `cannot record the new directories of ${volume.name}`);
  }

  await record().catch(warn);
  const watching = watch().catch(warn);
  try {
    return await add();
  } finally {
    endsAt = clock.elapsed() + (expansion.recent.size === 0 ? 0 : clientsFollowMs);
    await watching;
  }
}

async function listMarked(volume: VolumeInfo, part: Slice, runTask: RunTask): Promise<ListedDirectory[]> {
  const directories = await listSlice(volume, part, runTask);
  if (needsMarks(volume)) await mark(volume, directories, runTask);
  return directories;
}

function mark(volume: VolumeInfo, directories: readonly Directory[], runTask: RunTask): Promise<void> {
  const gfids = directories.filter(({ isMarked }) => !isMarked).map(({ gfid }) => gfid);
  return change('mark-directories', volume, gfids, runTask);
}

async function markRoot(volume: VolumeInfo, runTask: RunTask): Promise<void> {
  if ((await runTask('read-root-share', ownBrickOf(volume), limits)) === null)
    await runTask('mark-root', { volume: volume.name }, limits);
}
