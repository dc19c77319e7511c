// The server that adds bricks copies the directories of the volume from the first of its own bricks. If that brick has missed changes,
// deleted directories and old permissions come back.

import type { ServerName } from '../../../shared/model/names.ts';
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';
import { brickSpec, bricksOf, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { hasCrashed } from '../redundancy/crashed-bricks.ts';
import { incompleteBricks } from '../redundancy/unfilled-bricks.ts';
import { serversOf } from '../view/view-volumes.ts';
import { isBehind } from './count-copies.ts';

/** Why `server` must not add bricks to the volume now, in one sentence; null if its brick is not known to be outdated. */
export function whyBrickOutdated(volume: ClusterVolume, server: ServerName): string | null {
  const own = bricksOf(volume).find((member) => member.server?.name === server);
  if (own === undefined) return null;
  const set = volume.subvolumes.find(({ bricks }) => bricks.includes(own))?.bricks ?? [];
  return isOutdated(own, set, volume.volume.kind)
    ? `${server} cannot add bricks until ${brickSpec(own.brick)} is healed`
    : null;
}

/** Whether `own` is known to lack changes that the other bricks of its `set` have. */
export function isOutdated(own: ClusterBrick, set: readonly ClusterBrick[], kind: VolumeKind): boolean {
  return (
    isBehind(kind, own, set) ||
    (hasCrashed(own) && !set.every(hasCrashed)) ||
    incompleteBricks(set).includes(own)
  );
}

/** The first online server of the volume that may add bricks. One of the oldest subvolume is preferred, because that has all directories. */
export function upToDateServer(volume: ClusterVolume): ServerName | undefined {
  const oldest = serversOf({ ...volume, subvolumes: volume.subvolumes.slice(0, 1) });
  return [...oldest, ...serversOf(volume)].find(
    ({ name, isFresh }) => isFresh && whyBrickOutdated(volume, name) === null,
  )?.name;
}
