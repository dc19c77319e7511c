// Tells a volume or peer that is gone from one that no server can report at the moment.

import { hasFailed } from '../../../shared/model/report/section.ts';
import { bricksOf, type Cluster, type ClusterServer, serverNamed, volumeById } from './cluster.ts';
import { membersAmong } from './members.ts';
import { freshReportMs, type State } from './state.ts';
import { describeUnread, hiddenVolumes } from './unread.ts';

/**
 * Why `server` may have bricks of a volume that is missing in `cluster`; null if it has none. The known bricks of an offline server do not
 * count, because their volume may have been deleted since.
 */
export function whyVolumesUnknown(cluster: Cluster, server: ClusterServer): string | null {
  const { name, isFresh, role, state } = server;
  const [hidden] = hiddenVolumes([server], cluster);
  if (hidden !== undefined) return describeUnread(name, hidden.entry);
  const { gluster, bricks } = state.report.sections;
  if (role === 'client' || !hasFailed(gluster)) return null;
  // Agents read their bricks from the files of glusterd, which are missing if it has never run.
  const areBricksKnown =
    !hasFailed(bricks) || (bricks.code === 'never-started' && bricks.lastSeenAt === null);
  const areKnown = areBricksKnown
    ? !isFresh || server.bricks.every(({ volumeId }) => volumeById(cluster, volumeId) !== undefined)
    : isKnownToPeer(cluster, server);
  if (areKnown) return null;
  return isFresh
    ? `no glusterd reports the volumes of ${name} (to see why: mortar servers ${name})`
    : `${name} is offline and its volumes are unknown (start it, or if it is lost: mortar server forget ${name})`;
}

/** Whether another glusterd lists `server` as a peer or with a brick, and so has the same volumes. */
export function isKnownToPeer({ servers, volumes }: Cluster, server: ClusterServer): boolean {
  return (
    servers.some(({ gluster }) => gluster?.peers.some(({ hostNames }) => hostNames.includes(server.name))) ||
    volumes.some((volume) => bricksOf(volume).some((brick) => brick.server === server))
  );
}

/** Whether a server that knows the volumes is online. Without one, no volume can be considered deleted. */
export function isAnyGlusterdOnline(cluster: Cluster): boolean {
  return membersAmong(cluster.servers).length > 0;
}

/** Whether the server called `name` is online and reports all peers and volumes of its pool, so that missing ones are gone. */
export function listsWholePool(cluster: Cluster, name: string): boolean {
  const server = serverNamed(cluster, name);
  return server?.isFresh === true && server.gluster !== null && !server.gluster.unread?.length;
}

/** Whether every running agent has had time to report. After a start without cache.db, the others are missing until then. */
export function hadTimeToReport({ steadySince }: State, now: number): boolean {
  return now - steadySince >= freshReportMs;
}

/** Whether something that is missing in the pool of `servers` is gone: one of them lists the whole pool, or all have left the cluster. */
export function isPoolKnown(state: State, cluster: Cluster, servers: readonly string[]): boolean {
  return (
    servers.some((name) => listsWholePool(cluster, name)) ||
    (hadTimeToReport(state, cluster.now) && servers.every((name) => serverNamed(cluster, name) === undefined))
  );
}
