// Estimates how many files a rebalance moves, from the last scan of the bricks.
import { sumKnown } from '../../../shared/lib/sum-known.ts';
import type { BrickUsage } from '../../../shared/model/report/brick-usage.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import type { Spread } from '../gates/spread-evenly.ts';

/** Null unless each subvolume that loses files has been scanned. */
export function estimateMovedFiles({ subvolumes }: ClusterVolume, spread: Spread): number | null {
  const total = spread.subvolumes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const counts = spread.subvolumes.map(({ index, sizeBytes, freeBytesBefore, freeBytesAfter }) => {
    if (freeBytesAfter <= freeBytesBefore) return 0;
    const usage = subvolumes[index]?.bricks.find(({ brick, seen }) => !brick.isArbiter && seen?.walk?.usage)
      ?.seen?.walk?.usage;
    return usage ? countLargest(usage, freeBytesAfter - freeBytesBefore, 1 - sizeBytes / total) : null;
  });
  return sumKnown(counts);
}

/** The layout lets `share` of the files leave. The scan lists only the largest, so the others count with their mean size. */
function countLargest({ largestFiles, files, namedBytes }: BrickUsage, bytes: number, share: number): number {
  const listedBytes = largestFiles.reduce((sum, file) => sum + file.bytes, 0);
  const others = Math.max(0, files - largestFiles.length);
  const groups = [
    ...largestFiles.map((file) => ({ count: 1, bytes: file.bytes })),
    { count: others, bytes: namedBytes - listedBytes },
  ];
  let [count, left] = [0, bytes];
  for (const group of groups.filter((each) => each.bytes > 0)) {
    const taken = Math.min(share, left / group.bytes);
    [count, left] = [count + taken * group.count, left - taken * group.bytes];
  }
  return Math.ceil(count);
}
