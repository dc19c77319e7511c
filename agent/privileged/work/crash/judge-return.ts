// Judges a brick that starts: whether it is in its own place, what it may have lost, and whether the others can serve without it. PURE.
import type { GraphBrick } from '../../gluster/parse-client-graph.ts';
import type { OwnStamp } from './stamp.ts';

export interface Evidence {
  /** Null for a brick that gets its first one. */
  readonly stamp: OwnStamp | null;
  readonly place: string;
  /** The generations that its server and its peers remember. */
  readonly remembered: readonly number[];
  /** How long the kernel may keep a change in memory. */
  readonly marginMs: number;
}

export interface Doubt {
  readonly cause: 'outdated' | 'misplaced';
  /** Changes from this time on may be missing, in ms since 1970. */
  readonly since: number;
}

/** Null if the stamp shows the brick as it has stopped. */
export function judgeStamp({ stamp, place, remembered, marginMs }: Evidence): Doubt | null {
  if (stamp === null) return null;
  if (stamp.place !== place) return { cause: 'misplaced', since: 0 };
  // A program may have copied the files long before the stamp.
  if (stamp.birth !== stamp.presentBirth) return { cause: 'outdated', since: 0 };
  const isBehind = remembered.some((generation) => generation > stamp.generation);
  const starts = [...(isBehind ? [stamp.generation - marginMs] : []), stamp.unprovedSince ?? Infinity];
  return Math.min(...starts) === Infinity
    ? null
    : { cause: 'outdated', since: Math.max(0, Math.min(...starts)) };
}

export interface QuorumRule {
  /** 0 unless the volume is dispersed. */
  readonly dataBricks: number;
  /** cluster.quorum-type, and cluster.quorum-count or disperse.quorum-count. */
  readonly type: string | undefined;
  readonly count: number;
}

/** Whether clients can write with only the bricks `up` of `set`. */
export function hasQuorum(
  set: readonly GraphBrick[],
  up: readonly GraphBrick[],
  { dataBricks, type = set.length > 2 ? 'auto' : 'none', count }: QuorumRule,
): boolean {
  if (up.every(({ isArbiter }) => isArbiter)) return false;
  if (dataBricks > 0) return up.length >= Math.max(dataBricks, count);
  if (type !== 'auto') return type !== 'fixed' || up.length >= count;
  return 2 * up.length + Number(up.some((brick) => brick === set[0])) > set.length;
}
