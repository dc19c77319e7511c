// Has the reader list and change the directories of a volume, in parts that fit into memory. All functions throw MortarError.
import { minuteMs } from '../../../../shared/lib/time.ts';
import { isOptionOn } from '../../../../shared/model/volume/volume.ts';
import type { InputOf, RunTask } from '../../brick/run-task.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { readOnlyHost } from '../../mount/mount.ts';
import { allGfids, type ListedDirectory, type OwnBrick, type Slice } from './directory.ts';

type ChangeTask = 'mark-directories' | 'visit-directories' | 'fix-layouts' | 'fix-families' | 'put-back';

/** Enough for a slice of a brick with 15 million directories. */
export const limits = { timeoutMs: 60 * minuteMs, maxOutputBytes: 32 * 1024 ** 2 };
const entriesPerSlice = 4_000;
/** This allows a second for each directory, a hundred times as much as usual. */
const itemsPerMount = 1_800;

export function ownBrickOf(volume: VolumeInfo): OwnBrick {
  const paths = [...new Set(volume.bricks.map(({ path }) => path))];
  return { volumeId: volume.id, paths };
}

/** Returns how many of the 256 first bytes a slice of `volume` should cover. */
export async function chooseSliceWidth(volume: VolumeInfo, runTask: RunTask): Promise<number> {
  const entries = (await runTask('sample-entries', ownBrickOf(volume), limits)) || 1;
  return Math.min(allGfids.to, Math.ceil(entriesPerSlice / entries));
}

export function listSlice(volume: VolumeInfo, slice: Slice, runTask: RunTask): Promise<ListedDirectory[]> {
  const hasTimes = isOptionOn(volume, 'features.ctime', true);
  return runTask('list-directories', { ...ownBrickOf(volume), ...slice, hasTimes }, limits);
}

export async function change<Task extends ChangeTask>(
  task: Task,
  { name }: VolumeInfo,
  items: InputOf<Task>['items'],
  runTask: RunTask,
): Promise<void> {
  const own = task === 'put-back' ? { ...limits, unit: readOnlyHost } : limits;
  for (let at = 0; at < items.length; at += itemsPerMount)
    await runTask(task, { volume: name, items: items.slice(at, at + itemsPerMount) } as InputOf<Task>, own);
}
