// The server that adds bricks reads the directories and the root attributes of the volume from its own first brick. If that brick has missed
// changes, newer directories can be reset to mode 000, and an old ACL comes back.
import type { ServerName } from '../../../shared/model/names.ts';
import { brickSpec, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { unfilledBricks } from '../membership/unfilled-bricks.ts';
import { serversOf } from '../view/view-volumes.ts';
import { healBacklog } from './heal-backlog.ts';

/** Why `server` must not add bricks to the volume now, in one sentence; null if its brick is not known to be outdated. */
export function whyBrickOutdated({ volume, subvolumes }: ClusterVolume, server: ServerName): string | null {
  const isOwn = (member: ClusterBrick) => member.server?.name === server;
  const set = subvolumes.find(({ bricks }) => bricks.some(isOwn))?.bricks ?? [];
  const own = set.find(isOwn);
  if (own === undefined) return null;
  // The marks of pending heals are on the bricks that have the newer data.
  const sources = healBacklog(volume.kind, set);
  const isOutdated = (sources.length > 0 && !sources.includes(own)) || unfilledBricks(set).includes(own);
  return isOutdated ? `${server} cannot add bricks until ${brickSpec(own.brick)} is healed` : null;
}

/** The first online server of the volume that may add bricks. */
export function upToDateServer(volume: ClusterVolume): ServerName | undefined {
  return serversOf(volume).find(({ name, isFresh }) => isFresh && whyBrickOutdated(volume, name) === null)
    ?.name;
}
