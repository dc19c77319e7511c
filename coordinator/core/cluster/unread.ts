// Peers and volumes that exist in a glusterd but could not be read. They are not treated as missing, and nothing that may be one of them is
// changed. Half-added bricks are reported in the same way, beside the rest of their volume.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Unread } from '../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterServer, ClusterVolume } from './cluster.ts';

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

/** The volumes on these servers whose clients do not get all bricks. Cached, because each waiting volume asks during an add-brick. */
export const halfAddedOn = memoize((servers: readonly ClusterServer[]): readonly UnreadEntry[] =>
  unreadOn(servers, 'volume').filter(({ entry }) => entry.listedBrickCount !== undefined),
);

/** Null if the clients of these servers get all bricks of the volume. */
export function whyHalfAdded(servers: readonly ClusterServer[], volumeId: string | null): string | null {
  const found = halfAddedOn(servers).find(({ entry }) => entry.id === volumeId);
  return found === undefined ? null : describeUnread(found.server.name, found.entry);
}

/** Whether its bricks are half-added only because that server could not save a change. Like any missed change, it can be copied from peers. */
export function isSavedByPeers(
  { server, entry }: UnreadEntry,
  volumes: readonly Pick<ClusterVolume, 'volume'>[],
): boolean {
  const own = server.gluster?.volumes.find(({ id }) => id === entry.id);
  const newest = volumes.find(({ volume }) => volume.id === entry.id)?.volume;
  if (own === undefined || newest === undefined) return false;
  return newest.bricks.length === entry.listedBrickCount && (newest.version ?? 0) > (own.version ?? Infinity);
}

/** The volumes on these servers that no server could read, or with half-added bricks: the location of some bricks is unknown. */
export function hiddenVolumes(servers: readonly ClusterServer[], { volumes }: Cluster): UnreadEntry[] {
  const unread = unreadOn(servers, 'volume');
  if (unread.length === 0) return [];
  const known = new Set<string>(volumes.flatMap(({ volume }) => [volume.id, volume.name]));
  return unread.filter(({ server, entry }) =>
    entry.listedBrickCount === undefined
      ? !known.has(entry.id ?? entry.name ?? '')
      : !isSavedByPeers({ server, entry }, volumes),
  );
}

/** `gluster1 cannot read the volume films: …` */
export function describeUnread(where: string, { kind, name, id, problem, listedBrickCount }: Unread): string {
  const called = name ?? id;
  if (listedBrickCount !== undefined) return `${called} has half-added bricks on ${where}: ${problem}`;
  return `${where} cannot read ${called === null ? `a ${kind} of its glusterd` : `the ${kind} ${called}`}: ${problem}`;
}
