// Checks that the bricks which receive files have enough inodes. GlusterFS also moves a file if one brick of the set cannot create it,
// and the file then lacks that copy.

import { counted } from '../../../shared/lib/counted.ts';
import { estimateFiles } from '../../../shared/model/report/brick.ts';
import { lacksInodes } from '../../../shared/model/report/filesystem.ts';
import { brickSpec, type Subvolume } from '../cluster/cluster.ts';
import { sumSpace } from '../cluster/space/volume-space.ts';

/** A subvolume that is only planned has no bricks yet. */
export type Receiver = Pick<Subvolume, 'sizeBytes' | 'freeBytes' | 'bricks'>;

/** .glusterfs creates up to this many directories, each for its first file. */
const mostStoreDirectories = 65_536;

/** Why the files of `leaving` cannot be spread over `rest` by their sizes, in one sentence; null if they can. */
export function whyNoInodesToDrain(leaving: readonly Subvolume[], rest: readonly Receiver[]): string | null {
  const perByte = filesPerByte(leaving, rest);
  return whyTooFew(rest, ({ sizeBytes }) => perByte * (sizeBytes ?? 0));
}

/** The same for a rebalance. Only the emptier subvolumes count, because files move to them, and a full XFS has no free inodes either. */
export function whyNoInodesToBalance(
  present: readonly Receiver[],
  added: readonly Receiver[] = [],
): string | null {
  const sum = sumSpace(present);
  if (sum === null) return null;
  const emptier = present.filter(
    ({ freeBytes, sizeBytes }) => (freeBytes ?? 0) * sum.sizeBytes >= sum.freeBytes * (sizeBytes ?? 0),
  );
  const perByte = filesPerByte(present, [...present, ...added]);
  return whyTooFew(emptier, (receiver) => perByte * (receiver.sizeBytes ?? 0) - filesOn(receiver));
}

function filesPerByte(sources: readonly Receiver[], receivers: readonly Receiver[]): number {
  const files = sources.reduce((sum, source) => sum + filesOn(source), 0);
  return files / (sumSpace(receivers)?.sizeBytes ?? Infinity);
}

function whyTooFew(
  receivers: readonly Receiver[],
  arrivingAt: (receiver: Receiver) => number,
): string | null {
  for (const receiver of receivers) {
    const files = Math.round(arrivingAt(receiver));
    const needed = files + Math.min(files, Math.max(0, mostStoreDirectories - filesOn(receiver)));
    for (const { brick, filesystem } of receiver.bricks) {
      if (filesystem !== null && lacksInodes(filesystem, needed))
        return `${brickSpec(brick)} has ${counted(filesystem.inodesFree, 'free inode')}, but the moved files need up to ${needed}. First delete files, or enlarge its filesystem`;
    }
  }
  return null;
}

/** Includes directories, which do not move. 0 until they are counted. */
function filesOn({ bricks }: Receiver): number {
  return Math.max(0, ...bricks.map(({ seen }) => estimateFiles(seen?.held ?? [])));
}
