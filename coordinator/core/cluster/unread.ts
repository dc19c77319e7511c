// Peers and volumes that exist in a glusterd but could not be read. They are not treated as missing, and nothing that may be one of them is
// changed.
import type { Unread } from '../../../shared/model/gluster.ts';
import { hasFailed } from '../../../shared/model/section.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import { bricksOf, type Cluster, type ClusterServer, serverNamed, volumeById } from './cluster.ts';

export interface UnreadEntry {
  readonly server: ClusterServer;
  readonly entry: Unread;
}

type VolumeNames = Pick<Volume, 'id' | 'name'>;

/** The first entry of `unread` that may be that volume. An entry without id and name may be any volume. */
export function findUnread(unread: readonly Unread[], { id, name }: VolumeNames): Unread | undefined {
  return unread.find(
    (entry) =>
      entry.kind === 'volume' && (entry.id === null ? (entry.name ?? name) === name : entry.id === id),
  );
}

/** The unreadable entries of that kind in the glusterds of these servers, by the newest report of each online server. */
export function unreadOn(servers: readonly ClusterServer[], kind: Unread['kind']): UnreadEntry[] {
  const found: UnreadEntry[] = [];
  for (const server of servers) {
    const unread = server.gluster?.unread;
    if (!server.isFresh || unread === undefined) continue;
    for (const entry of unread) if (entry.kind === kind) found.push({ server, entry });
  }
  return found;
}

/** The volumes on these servers that no server could read, so the location of their bricks is unknown. */
export function hiddenVolumes(servers: readonly ClusterServer[], { volumes }: Cluster): UnreadEntry[] {
  const known = new Set<string>(volumes.flatMap(({ volume }) => [volume.id, volume.name]));
  return unreadOn(servers, 'volume').filter(({ entry }) => !known.has(entry.id ?? entry.name ?? ''));
}

/** Why `server` may have bricks of a volume that is missing in `cluster`; null if it has none, or is offline. */
export function whyVolumesUnknown(cluster: Cluster, server: ClusterServer): string | null {
  const { name, isFresh, role, state } = server;
  const [hidden] = hiddenVolumes([server], cluster);
  if (hidden !== undefined) return describeUnread(name, hidden.entry);
  const { gluster, bricks } = state.report.sections;
  if (!isFresh || role === 'client' || !hasFailed(gluster)) return null;
  // Agents read their bricks from the files of glusterd, which are missing if it has never run.
  const areBricksKnown = !hasFailed(bricks) || (bricks.code === 'bad-output' && bricks.lastSeenAt === null);
  const areKnown = areBricksKnown
    ? server.bricks.every(({ volumeId }) => volumeById(cluster, volumeId) !== undefined)
    : isKnownToPeer(cluster, server);
  return areKnown ? null : `no glusterd reports the volumes of ${name} (to see why: mortar servers ${name})`;
}

/** Whether another glusterd lists `server` as a peer or with a brick, and so has the same volumes. */
function isKnownToPeer({ servers, volumes }: Cluster, server: ClusterServer): boolean {
  return (
    servers.some(({ gluster }) => gluster?.peers.some(({ hostNames }) => hostNames.includes(server.name))) ||
    volumes.some((volume) => bricksOf(volume).some((brick) => brick.server === server))
  );
}

/** Whether the server called `name` is online and reports all peers and volumes of its pool, so that missing ones are gone. */
export function listsWholePool(cluster: Cluster, name: string): boolean {
  const server = serverNamed(cluster, name);
  return server?.isFresh === true && server.gluster !== null && !server.gluster.unread?.length;
}

/** `gluster1 cannot read the volume films: …` */
export function describeUnread(where: string, { kind, name, id, problem }: Unread): string {
  const called = name ?? id;
  return `${where} cannot read ${called === null ? `a ${kind} of its glusterd` : `the ${kind} ${called}`}: ${problem}`;
}
