// Marks and records the directories of a volume before an add-brick. The marks stay on the bricks, so a job that starts again only reads
// what is done.
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type BusyDirectory, busiestOf } from './busy-directories.ts';
import { mark, markRoot } from './change-directories.ts';
import type { Directory } from './directory.ts';
import type { JobEdges } from './jobs.ts';
import {
  allGfids,
  chooseSliceWidth,
  type ListedDirectory,
  listDirectories,
  type Slice,
  slicesOf,
} from './list-directories.ts';
import type { Expansion, RecordStore } from './record-store.ts';

/** Clients create directories during each pass. Those of a pass this short are left to the watch during the add-brick. */
const shortPassMs = 3_000;
const mostPasses = 5;
/** Those of a longer one may be too many for one list. */
const longPassMs = 300_000;

/** GlusterFS marks the directories of larger volumes itself. */
export function needsMarks(volume: VolumeInfo): boolean {
  return volume.bricks.length === subvolumeSize(volume);
}

/** Marks the directories that were created after `since`, ms since 1970. */
export async function markSince(
  volume: VolumeInfo,
  since: number,
  { runCommand, advance }: JobEdges,
): Promise<void> {
  await markRoot(volume, runCommand);
  for (const slice of slicesOf(await chooseSliceWidth(volume, runCommand))) {
    await mark(volume, unmarked(await listDirectories(volume, { ...slice, since }, runCommand)), runCommand);
    advance(slice);
  }
}

/** Writes all directories to `store`, and marks those that need it. */
export async function recordDirectories(
  volume: VolumeInfo,
  store: RecordStore,
  edges: JobEdges,
): Promise<Expansion> {
  const { clock, runCommand } = edges;
  await store.clear();
  if (needsMarks(volume)) await markRoot(volume, runCommand);
  const sliceWidth = await chooseSliceWidth(volume, runCommand);
  const listedAt = clock.now();
  let busy: BusyDirectory[] = [];
  for (const slice of slicesOf(sliceWidth)) {
    const directories = await listMarked(volume, slice, runCommand);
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
  { clock, runCommand }: JobEdges,
): Promise<void> {
  const listedAt = clock.now();
  const since = expansion.listedAt;
  for (const slice of listedAt - since < longPassMs ? [allGfids] : slicesOf(expansion.sliceWidth)) {
    const directories = await listMarked(volume, { ...slice, since }, runCommand);
    for (const directory of directories) expansion.recent.set(directory.gfid, directory);
    expansion.busy = busiestOf([...expansion.busy, ...directories]);
  }
  expansion.listedAt = listedAt;
}

async function listMarked(
  volume: VolumeInfo,
  part: Slice & { since?: number },
  runCommand: RunCommand,
): Promise<ListedDirectory[]> {
  const directories = await listDirectories(volume, part, runCommand);
  if (needsMarks(volume)) await mark(volume, unmarked(directories), runCommand);
  return directories;
}

function unmarked(directories: readonly Directory[]): Directory[] {
  return directories.filter(({ isMarked }) => !isMarked);
}
