// Checks that the bricks which receive files have enough inodes. GlusterFS also moves a file if one brick of the set cannot create it,
// and the file then lacks that copy.

import { counted } from '../../../shared/lib/counted.ts';
import { estimateFiles } from '../../../shared/model/brick.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';

/** A subvolume that is only planned has no bricks yet. */
export type Receiver = Pick<Subvolume, 'sizeBytes'> & { readonly bricks?: Subvolume['bricks'] };

/** Why the files of `sources` cannot be spread over `receivers` by their sizes, in one sentence; null if they can. A subvolume may be in both lists. */
export function whyTooFewInodes(sources: readonly Receiver[], receivers: readonly Receiver[]): string | null {
  const files = sources.reduce((sum, source) => sum + filesOn(source), 0);
  const size = receivers.reduce((sum, { sizeBytes }) => sum + (sizeBytes ?? 0), 0);
  for (const receiver of receivers) {
    const own = sources.includes(receiver) ? filesOn(receiver) : 0;
    const arriving = Math.round((files * (receiver.sizeBytes ?? 0)) / size) - own;
    for (const { brick, filesystem } of receiver.bricks ?? []) {
      // Btrfs reports no inodes at all.
      if (filesystem !== null && filesystem.inodes > 0 && filesystem.inodesFree < inodesFor(arriving))
        return `${brickSpec(brick)} has ${counted(filesystem.inodesFree, 'free inode')}, too few for about ${counted(arriving, 'file')} that would move there`;
    }
  }
  return null;
}

/** Each file can also need one of the 65,536 directories of .glusterfs. */
function inodesFor(files: number): number {
  return files + Math.min(files, 65_536);
}

/** Includes directories, which do not move. 0 for agents that do not count. */
function filesOn({ bricks = [] }: Receiver): number {
  return Math.max(0, ...bricks.map(({ seen }) => estimateFiles(seen?.held ?? [])));
}
