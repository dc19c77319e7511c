// The condition of a volume: whether each subvolume has all its copies, and if not, whether it can still be used.
import type { ClusterVolume } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { type CopyCount, countCopies, describeCopies } from '../gates/count-copies.ts';

/** From best to worst. */
export const conditions = ['healthy', 'unknown', 'degraded', 'offline'] as const;
export type Condition = (typeof conditions)[number];

export interface VolumeCondition {
  /** The condition of its worst subvolume. */
  readonly kind: Condition;
  /** `subvolume 1 has 2 of 3 copies`, or which data is missing; empty if healthy. */
  readonly sentence: string;
}

/** Null for a volume that is not started: its bricks are down on purpose. */
export function conditionOf({ volume, subvolumes }: ClusterVolume): VolumeCondition | null {
  if (volume.status !== 'started') return null;
  const counts = subvolumes.map(({ bricks }) => countCopies(volume, bricks));
  const kind = conditions.findLast((each) => counts.some((count) => judge(count) === each)) ?? 'unknown';
  const words = counts.flatMap((count, index) => {
    if (kind === 'healthy' || judge(count) !== kind) return [];
    return kind === 'unknown'
      ? `no data about ${count.unknown.length} of ${count.total} bricks in subvolume ${index + 1}`
      : `subvolume ${index + 1} has ${describeCopies(count)}`;
  });
  return { kind, sentence: listed(words) };
}

function judge({ canWrite, proved, unknown, total }: CopyCount): Condition {
  if (!canWrite) return 'offline';
  if (proved.length + unknown.length < total) return 'degraded';
  return unknown.length > 0 ? 'unknown' : 'healthy';
}
