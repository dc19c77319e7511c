// Whether a brick is up. Its own server reports that while it is online. A brick is down if no server can reach its server, or if its
// glusterd does not know the brick (lost store, new identity, or a change that failed half-way). Agents report a change within seconds of
// each other, so a brick counts as down only after it has been missing for longer.

import type { VolumeId } from '../../../shared/model/names.ts';
import type { BrickName } from '../../../shared/model/plan/brick-name.ts';
import { brickSpec, bricksOf, type Cluster, type ClusterBrick, type ClusterVolume } from './cluster.ts';

/** glusterd may take this long to answer an agent after a change. */
const missingLimitMs = 10_000;

/** Since when something is missing, in ms since 1970: a brick or most of its content, by `brickKey`, or a connection of a client. */
export type MissingSince = Readonly<Record<string, number>>;

export interface PoolCondition {
  readonly now: number;
  readonly missingSince: MissingSince;
  /** The bricks that stay unfilled, by `brickKey`. */
  readonly unfilled?: readonly string[];
  /** The same for those that are being rebuilt. */
  readonly rebuilding?: readonly string[];
  /** The same for those whose heal owes a scrub. */
  readonly unchecked?: readonly string[];
}

/** Whether `member`, a brick of the volume `id`, is up; null if unknown. `isDead`: its server is offline and unreachable. */
export function isBrickUp(
  id: VolumeId,
  { brick, server, seen, isMissing }: Pick<ClusterBrick, 'brick' | 'server' | 'seen' | 'isMissing'>,
  isDead: boolean,
  { now, missingSince }: PoolCondition,
): boolean | null {
  if (server === null) return null;
  if (isDead) return false;
  if (!server.isFresh) return null;
  // Its process lives until its next health check, but serves nothing.
  if (seen?.lostDisk !== undefined) return false;
  if (!isMissing) return seen?.isUp ?? null;
  return now - (missingSince[brickKey(id, brick)] ?? now) >= missingLimitMs ? false : null;
}

/** Updates `before` with the bricks that are missing in `cluster`, and removes those that are back. */
export function followMissing(before: MissingSince, cluster: Cluster): MissingSince {
  return followBricks(before, cluster, (volume) => bricksOf(volume).filter(({ isMissing }) => isMissing));
}

/** Since when `search` has found each brick without a break. */
export function followBricks(
  before: MissingSince,
  { volumes, now }: Cluster,
  search: (volume: ClusterVolume) => readonly ClusterBrick[],
): MissingSince {
  const keys = volumes.flatMap((volume) =>
    search(volume).map(({ brick }) => brickKey(volume.volume.id, brick)),
  );
  return followKeys(before, keys, now);
}

/** Since when each of `keys` has been listed without a break. */
export function followKeys(before: MissingSince, keys: readonly string[], now: number): MissingSince {
  // Limits the time to now, in case the clock was set back.
  return Object.fromEntries(keys.map((key) => [key, Math.min(before[key] ?? now, now)]));
}

export function brickKey(id: VolumeId, brick: BrickName): string {
  return `${id} ${brickSpec(brick)}`;
}
