// The condition of a volume: whether all bricks of each subvolume are up, and if not, whether it can still be used.
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { isUnavailable } from '../cluster/brick-port.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { neededBricks } from '../redundancy/needed-bricks.ts';

/** From best to worst. */
export const conditions = ['healthy', 'unknown', 'degraded', 'offline'] as const;
export type Condition = (typeof conditions)[number];

export interface VolumeCondition {
  /** The condition of its worst subvolume. */
  readonly kind: Condition;
  /** `subvolume 1 has 2 of 3 bricks up`, or which data is missing; empty if healthy. */
  readonly sentence: string;
}

/** Null for a volume that is not started: its bricks are down on purpose. */
export function conditionOf({ volume, subvolumes }: ClusterVolume): VolumeCondition | null {
  if (volume.status !== 'started') return null;
  const judged = subvolumes.map((subvolume) => ({ subvolume, kind: judge(volume, subvolume) }));
  const kind = conditions.findLast((each) => judged.some((one) => one.kind === each)) ?? 'unknown';
  if (kind === 'healthy') return { kind, sentence: '' };
  const words = judged
    .filter((one) => one.kind === kind)
    .map(({ subvolume: { index, bricks } }) => {
      const name = `subvolume ${index + 1}`;
      const unknown = bricks.filter(({ isUp }) => isUp === null).length;
      if (kind === 'unknown') return `no data about ${unknown} of ${bricks.length} bricks in ${name}`;
      const up = bricks.filter(({ isUp, isCutOff }) => isUp === true && !isCutOff).length;
      return `${name} has ${up} of ${bricks.length} bricks up`;
    });
  return { kind, sentence: listed(words) };
}

interface SetQuorum {
  /** The bricks that are down, hang or are cut off. */
  readonly down: readonly ClusterBrick[];
  readonly needed: number;
  readonly isLost: boolean;
}

/** Bricks in an unknown state count as up. */
export function quorumOfSet(volume: Volume, bricks: readonly ClusterBrick[]): SetQuorum {
  const down = bricks.filter(isUnavailable);
  const needed = neededBricks(volume, down[0] !== bricks[0]);
  return { down, needed, isLost: bricks.length - down.length < needed };
}

function judge(volume: Volume, { bricks }: Subvolume): Condition {
  const { down, isLost } = quorumOfSet(volume, bricks);
  if (isLost) return 'offline';
  if (down.length > 0) return 'degraded';
  return bricks.some(({ isUp }) => isUp === null) ? 'unknown' : 'healthy';
}
