// Matches bricks with the servers that hold them, by peer UUID.

import type { PeerUuid, ServerName } from '../../../shared/model/names.ts';
import { type Brick, mostBricks } from '../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../shared/model/report/filesystem.ts';
import { seen as seenIn } from '../../../shared/model/report/section.ts';
import { missingDiskOf, type Slot } from '../../../shared/model/report/slot.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { type ClusterBrick, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { findUnread, isSavedByPeers } from '../cluster/unread.ts';
import { unclaimedPeers } from '../pool/unclaimed-peers.ts';

export interface Inventory {
  readonly listed: readonly Brick[];
  /** By path; the first one if two have the same path. */
  readonly bricks: ReadonlyMap<string, Brick>;
  readonly filesystems: ReadonlyMap<string, Filesystem>;
  readonly slots: readonly Slot[];
}

export interface Owner extends Inventory {
  readonly server: ClusterServer;
  /** Whether it is offline and unreachable. */
  readonly isDead: boolean;
}

/** The server of each peer; null if it is unknown, because two servers claim the UUID or none does. */
export type Owners = ReadonlyMap<PeerUuid, Owner | null>;

export function ownersAmong(servers: readonly ClusterServer[], dead: ReadonlySet<ServerName>): Owners {
  const toOwner = (server: ClusterServer): Owner => ({
    server,
    isDead: dead.has(server.name),
    ...inventoryOf(server.bricks, server.filesystems, seenIn(server.state.report.sections.slots) ?? []),
  });
  const owners = new Map<PeerUuid, Owner | null>();
  for (const server of servers) {
    const uuid = server.gluster?.uuid;
    if (uuid !== undefined) owners.set(uuid, owners.has(uuid) ? null : toOwner(server));
  }
  for (const [uuid, name] of unclaimedPeers(servers)) {
    const server = name === null ? undefined : serverNamed({ servers }, name);
    owners.set(uuid, server === undefined ? null : toOwner(server));
  }
  return owners;
}

export function inventoryOf(
  listed: readonly Brick[],
  filesystems: readonly Filesystem[],
  slots: readonly Slot[],
): Inventory {
  const bricks = new Map<string, Brick>();
  for (const brick of listed) if (!bricks.has(brick.path)) bricks.set(brick.path, brick);
  return { listed, bricks, filesystems: filesystemsByMountPoint(filesystems), slots };
}

/** The first one if two have the same mount point. */
function filesystemsByMountPoint(filesystems: readonly Filesystem[]): ReadonlyMap<string, Filesystem> {
  return new Map(filesystems.toReversed().map((filesystem) => [filesystem.mountPoint, filesystem]));
}

/** What the owner of a brick reports about it. */
export function placeOf(
  volume: Volume,
  brick: VolumeBrick,
  owner: Owner | null,
): Pick<ClusterBrick, 'brick' | 'server' | 'seen' | 'isMissing' | 'filesystem'> {
  const seen = owner && seenOn(owner, volume, brick);
  const filesystem = owner && filesystemUnder(volume, seen, owner);
  const server = owner?.server ?? null;
  const reported = server?.state.report.sections.bricks;
  const isMissing =
    seen === null &&
    server?.isFresh === true &&
    reported?.kind === 'seen' &&
    // If the report is full, the brick may exist without being listed.
    reported.value.length < mostBricks &&
    isReadOn(server, volume);
  return { brick, server, seen, isMissing, filesystem };
}

function isReadOn(server: ClusterServer, volume: Volume): boolean {
  const entry = findUnread(server.gluster?.unread ?? [], volume);
  return entry === undefined || isSavedByPeers({ server, entry }, [{ volume }]);
}

/** The filesystem of a brick of `volume` on the server with this inventory; null if it is unknown or not mounted. */
export function filesystemOf(volume: Volume, brick: VolumeBrick, inventory: Inventory): Filesystem | null {
  return filesystemUnder(volume, seenOn(inventory, volume, brick), inventory);
}

/** `gluster volume start force` also marks the empty directory below an unmounted disk, so on the root filesystem the mark is no proof. */
function isProvenBrick({ hasVolumeId, isBlank, isUp, pendingHeals }: Brick, { status }: Volume): boolean {
  return hasVolumeId === true && !isBlank && (isUp === true || pendingHeals !== null || status === 'created');
}

function filesystemUnder(
  volume: Volume,
  seen: Brick | null,
  { filesystems, slots }: Inventory,
): Filesystem | null {
  const mounted = filesystems.get(seen?.mountPoint ?? '');
  // A directory without the volume's mark means that the brick's disk is not mounted.
  if (mounted === undefined || seen === null || seen.hasVolumeId === false) return null;
  if (mounted.isRoot && !isProvenBrick(seen, volume)) return null;
  if (seen.mountPoint === '/' && (seen.missingDisk ?? missingDiskOf(seen.path, slots)) !== null) return null;
  // A failed statfs leaves a size of zero, which means unknown, not full.
  return mounted.sizeBytes > 0 ? mounted : null;
}

/** What the server reports about the brick. The same path may also have a brick of an older volume. */
function seenOn({ listed, bricks }: Inventory, { id }: Volume, { path }: VolumeBrick): Brick | null {
  const first = bricks.get(path);
  if (first === undefined || first.volumeId === id) return first ?? null;
  return listed.find((brick) => brick.volumeId === id && brick.path === path) ?? null;
}
