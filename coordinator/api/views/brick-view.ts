// A brick as the API returns it, PURE: its position in the volume and the state from its own server.

import { type Static, Type } from 'typebox';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { Brick } from '../../../shared/model/report/brick.ts';
import { BrickWalk } from '../../../shared/model/report/brick-walk.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { VolumeBrick } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from '../../core/cluster/cluster.ts';
import { Amount, Count } from './page.ts';
import { ifFresh, Standing, standing, withNote } from './standing.ts';

const { pid, port, mountPoint, hasVolumeId, pendingHeals } = Brick.properties;
const { host, path, isArbiter } = VolumeBrick.properties;

export const BrickView = Type.Object({
  volume: VolumeName,
  /** Index of the subvolume, from 0. */
  subvolume: Count,
  host,
  path,
  isArbiter,
  standing: Standing,
  /** The name of the brick's server in its report. Null if no agent reports as this peer. */
  server: Nullable(ServerName),
  /** Whether the data of its server is recent enough to act on. */
  isFresh: Type.Boolean(),
  isUp: Nullable(Type.Boolean()),
  /** Whether it is up, but its partners cannot reach it. Missing if not. */
  isCutOff: Type.Optional(Type.Boolean()),
  pid,
  port,
  mountPoint,
  hasVolumeId,
  pendingHeals,
  /** The part of `pendingHeals` that is at least a minute old. It excludes files that are just being written. Null if unknown. */
  lingeringHeals: Nullable(Count),
  /** Files that were written to the brick outside GlusterFS. Null if unknown. */
  walk: Nullable(Type.Omit(BrickWalk, ['usage', 'damaged'])),
  sizeBytes: Amount,
  freeBytes: Amount,
  inodesFree: Amount,
});
export type BrickView = Static<typeof BrickView>;

/** Returns all bricks of a volume in Gluster's order. */
export function viewBricks(volume: ClusterVolume): BrickView[] {
  return volume.subvolumes.flatMap((subvolume) => viewBricksOf(volume, subvolume));
}

/** Returns the bricks of one subvolume in Gluster's order. */
export function viewBricksOf({ volume }: ClusterVolume, subvolume: Subvolume): BrickView[] {
  return subvolume.bricks.map((member) => {
    const { brick, server, seen, isUp, isCutOff, sizeBytes, freeBytes, inodesFree } = member;
    return {
      volume: volume.name,
      subvolume: subvolume.index,
      host: brick.host,
      path: brick.path,
      isArbiter: brick.isArbiter,
      standing: brickStanding(member, volume.status === 'started'),
      server: server?.name ?? null,
      isFresh: server?.isFresh ?? false,
      isUp,
      ...(isCutOff && { isCutOff }),
      pid: seen?.pid ?? null,
      port: seen?.port ?? null,
      mountPoint: seen?.mountPoint ?? null,
      hasVolumeId: seen?.hasVolumeId ?? null,
      pendingHeals: seen?.pendingHeals ?? null,
      lingeringHeals: seen?.lingeringHeals ?? null,
      walk: seen?.walk ?? null,
      sizeBytes,
      freeBytes,
      inodesFree,
    };
  });
}

export function brickStanding({ server, seen, isUp, isCutOff }: ClusterBrick, isStarted: boolean): Standing {
  const idle = isStarted ? standing('down', 'critical') : standing('stopped', 'quiet');
  const process = isUp === null ? standing('unknown', 'quiet') : isUp ? standing('up', 'good') : idle;
  const known = ifFresh(server?.isFresh === true, process);
  const reached = isCutOff ? withNote(known, 'unreachable', 'critical') : known;
  return seen?.walk?.tampered.length ? withNote(reached, 'tampered', 'warning') : reached;
}

/** Counts `bricks` by their state. Those that are cut off count as down. */
export function countStates(
  bricks: readonly Pick<BrickView, 'isUp' | 'isCutOff'>[],
): Record<'up' | 'down' | 'unknown', number> {
  const count = (state: boolean | null) =>
    bricks.filter(({ isUp, isCutOff }) => (isUp && !isCutOff) === state).length;
  return { up: count(true), down: count(false), unknown: count(null) };
}
