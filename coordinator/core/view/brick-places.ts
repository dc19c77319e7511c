// Matches bricks with the servers that hold them, by peer UUID. The contents of a server are the same object as long as there is no news
// of it, so everything that is derived from them can be cached.

import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import { type Brick, mostBricks } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { type ClusterBrick, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { collectChanged } from '../cluster/collect-changed.ts';
import { collectReported, type ReportedServer } from '../cluster/collect-reported.ts';
import { findUnread } from '../cluster/unread.ts';
import { type UnclaimedPeers, unclaimedPeers } from '../pool/unclaimed-peers.ts';

export interface Inventory {
  readonly listed: readonly Brick[];
  /** By path; the first one if two have the same path. */
  readonly bricks: ReadonlyMap<string, Brick>;
  readonly filesystems: ReadonlyMap<string, Filesystem>;
}

export interface Owner extends Inventory {
  readonly server: ClusterServer;
  /** Whether it is offline and unreachable. */
  readonly isDead: boolean;
}

/** The contents of all servers with bricks. */
export interface Owners {
  /** The place of each peer's server in `contents`, by UUID. */
  readonly places: ReadonlyMap<PeerUuid, number>;
  /** Null if the owner is unknown: two servers claim the UUID, or none does. */
  readonly contents: readonly (Owner | null)[];
}

export function ownersAmong(servers: readonly ClusterServer[], dead: ReadonlySet<ServerName>): Owners {
  const { places, disputed } = placesByUuid(glustersOf(servers));
  const contents: (Owner | null)[] = [...ownersWithGluster(servers, dead)];
  for (const place of disputed) contents[place] = null;
  const unclaimed = unclaimedPeers(servers);
  if (unclaimed.size === 0) return { places, contents };
  const more = withUnclaimed(places, unclaimed, contents.length);
  for (const name of unclaimed.values()) {
    const server = name === null ? undefined : serverNamed({ servers }, name);
    contents.push(server === undefined ? null : toOwner(server, dead.has(server.name)));
  }
  return { places: more, contents };
}

/** Adds the places from `first` on. */
const withUnclaimed = memoizeLast(
  (places: Owners['places'], unclaimed: UnclaimedPeers, first: number): Owners['places'] =>
    new Map([...places, ...unclaimed.keys().map((uuid, at) => [uuid, first + at] as const)]),
);

const glustersOf = collectReported(({ gluster }: ReportedServer) => gluster);

const ownersWithGluster = collectChanged((server: ClusterServer, dead: ReadonlySet<ServerName>) =>
  server.gluster === null ? null : toOwner(server, dead.has(server.name)),
);

/** The place of the first glusterd with each UUID, and those places whose UUID others have too. */
const placesByUuid = memoize((glusters: readonly Gluster[]) => {
  const places = new Map<PeerUuid, number>();
  const disputed = new Set<number>();
  for (const [at, { uuid }] of glusters.entries()) {
    const first = places.get(uuid);
    if (first === undefined) places.set(uuid, at);
    else disputed.add(first);
  }
  return { places, disputed };
});

const toOwner = memoizeLast(
  (server: ClusterServer, isDead: boolean): Owner => ({
    server,
    isDead,
    ...inventoryOf(server.bricks, server.filesystems),
  }),
);

/** Cached with these lists, which stay the same while other parts of the server's reports change. */
export const inventoryOf = memoizeLast(
  (listed: readonly Brick[], filesystems: readonly Filesystem[]): Inventory => {
    const bricks = new Map<string, Brick>();
    for (const brick of listed) if (!bricks.has(brick.path)) bricks.set(brick.path, brick);
    return { listed, bricks, filesystems: filesystemsByMountPoint(filesystems) };
  },
);

/** The contents of the owner of each brick of `volume`, in the order of its bricks. */
export function ownersOf(volume: Volume, { places, contents }: Owners): (Owner | null)[] {
  // Testing the place is faster than `?? null`, which reads each owner from memory.
  return placesOf(volume, places).map((place) => (place < 0 ? null : (contents[place] as Owner | null)));
}

const placesOf = memoizeLast((volume: Volume, places: ReadonlyMap<PeerUuid, number>): readonly number[] =>
  volume.bricks.map(({ peer }) => places.get(peer) ?? -1),
);

/** The first one if two have the same mount point. */
const filesystemsByMountPoint = memoize(
  (filesystems: readonly Filesystem[]): ReadonlyMap<string, Filesystem> =>
    new Map(filesystems.toReversed().map((filesystem) => [filesystem.mountPoint, filesystem])),
);

/** What the owner of a brick reports about it. */
export function placeOf(
  volume: Volume,
  brick: VolumeBrick,
  owner: Owner | null,
): Pick<ClusterBrick, 'brick' | 'server' | 'seen' | 'isMissing' | 'filesystem'> {
  const seen = owner && seenOn(owner, volume, brick);
  const filesystem = owner && filesystemUnder(seen, owner);
  const server = owner?.server ?? null;
  const reported = server?.state.report.sections.bricks;
  const isMissing =
    seen === null &&
    server?.isFresh === true &&
    reported?.kind === 'seen' &&
    // If the report is full, the brick may exist without being listed.
    reported.value.length < mostBricks &&
    findUnread(server.gluster?.unread ?? [], volume) === undefined;
  return { brick, server, seen, isMissing, filesystem };
}

/** The filesystem of a brick of `volume` on the server with this inventory; null if it is unknown or not mounted. */
export function filesystemOf(volume: Volume, brick: VolumeBrick, inventory: Inventory): Filesystem | null {
  return filesystemUnder(seenOn(inventory, volume, brick), inventory);
}

function filesystemUnder(seen: Brick | null, { filesystems }: Inventory): Filesystem | null {
  const mounted = filesystems.get(seen?.mountPoint ?? '');
  // A directory on the root filesystem, or without the volume's mark, means that the brick's disk is not mounted.
  if (mounted === undefined || mounted.isRoot || seen?.hasVolumeId === false) return null;
  // A failed statfs leaves a size of zero, which means unknown, not full.
  return mounted.sizeBytes > 0 ? mounted : null;
}

/** What the server reports about the brick. The same path may also have a brick of an older volume. */
function seenOn({ listed, bricks }: Inventory, { id }: Volume, { path }: VolumeBrick): Brick | null {
  const first = bricks.get(path);
  if (first === undefined || first.volumeId === id) return first ?? null;
  return listed.find((brick) => brick.volumeId === id && brick.path === path) ?? null;
}
