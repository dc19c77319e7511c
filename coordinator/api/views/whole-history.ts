// The usage history of a whole volume, PURE: the sum of its subvolumes.
import type { ClusterVolume } from '../../core/cluster/cluster.ts';
import type { HourOfUse } from '../../core/forecast/fold-history.ts';

/** Returns the newest point of each step in `use` (oldest first). It keeps its time, so it stays on its side of an expansion. */
export function newestPerStep(use: readonly HourOfUse[], stepMs: number): HourOfUse[] {
  const steps = new Map<number, HourOfUse>();
  for (const point of use) {
    const step = Math.floor(point.at / stepMs);
    const mostUsedBytes = Math.max(point.mostUsedBytes, steps.get(step)?.mostUsedBytes ?? 0);
    steps.set(step, { ...point, mostUsedBytes });
  }
  return [...steps.values()];
}

/**
 * Returns the sum of `histories`, which have at most one point for each step. Each counts from its first point. In a gap, the last point
 * counts: a server that does not report still holds its data.
 */
export function sumPerStep(histories: readonly (readonly HourOfUse[])[], stepMs: number): HourOfUse[] {
  const points = histories.flatMap((history, index) => history.map((point) => ({ index, point })));
  const steps = Map.groupBy(points, ({ point }) => Math.floor(point.at / stepMs));
  const newest = new Map<number, HourOfUse>();
  return [...steps]
    .sort(([a], [b]) => a - b)
    .map(([, changed]) => {
      for (const { index, point } of changed) newest.set(index, point);
      const sum = { at: 0, usedBytes: 0, mostUsedBytes: 0, sizeBytes: 0 };
      for (const point of newest.values()) {
        sum.at = Math.max(sum.at, point.at);
        sum.usedBytes += point.usedBytes;
        sum.mostUsedBytes += point.mostUsedBytes;
        sum.sizeBytes += point.sizeBytes;
      }
      return sum;
    });
}

/** Returns the usage at `now` as a point; none if it is unknown. */
export function presentPoint({ space }: ClusterVolume, now: number): HourOfUse[] {
  if (space === null) return [];
  const usedBytes = Math.max(0, space.sizeBytes - space.freeBytes);
  return [{ at: now, usedBytes, mostUsedBytes: usedBytes, sizeBytes: space.sizeBytes }];
}
