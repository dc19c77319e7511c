// How many inodes a brick takes, judged by the filesystems of existing ones. Filesystems without a fixed number report none, and do not count.
import type { ClusterBrick, ClusterVolume } from '../cluster.ts';

function usedInodes(bricks: readonly ClusterBrick[]): number[] {
  return bricks.flatMap(({ filesystem: fs }) =>
    fs === null || fs.inodes === 0 ? [] : fs.inodes - fs.inodesFree,
  );
}

/** The most that a copy of `sources` can take. A filesystem with several arbiters also has the files of other subvolumes. */
export function inodesToCopy(sources: readonly ClusterBrick[]): number {
  return Math.max(
    0,
    ...usedInodes(sources.filter(({ brick, sharedBy }) => !brick.isArbiter || sharedBy === 1)),
  );
}

/** Of the subvolume with the most files. Its bricks have the same ones, so the filesystem with the fewest has the least besides. */
export function mostInodesPerBrick({ subvolumes }: ClusterVolume): number {
  const counts = subvolumes.map(({ bricks }) => usedInodes(bricks)).filter((used) => used.length > 0);
  return Math.max(0, ...counts.map((used) => Math.min(...used)));
}
