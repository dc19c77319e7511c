// Gives every directory a layout in which the full subvolumes have no range of names. Each layout is complete, so the work may end
// at any time: the other directories keep that of the fix-layout.
import { MortarError } from '../../../shared/lib/errors.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { steer } from './change-directories.ts';
import type { JobEdges } from './jobs.ts';
import { chooseSliceWidth, listDirectories, slicesOf } from './list-directories.ts';

/** Resolves with the message of the job. Throws MortarError if it fails, or is no longer wanted. */
export async function steerDirectories(
  volume: VolumeInfo,
  spared: readonly number[],
  isWanted: () => boolean,
  { runCommand, advance }: Pick<JobEdges, 'runCommand' | 'advance'>,
): Promise<string> {
  for (const slice of slicesOf(await chooseSliceWidth(volume, runCommand))) {
    if (!isWanted()) throw new MortarError('conflict', 'its plan was cancelled');
    await steer(volume, await listDirectories(volume, slice, runCommand), spared, runCommand);
    advance(slice);
  }
  return `new files in the existing directories of ${volume.name} go to its emptier subvolumes`;
}
