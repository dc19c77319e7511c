// glusterd's checks of a new brick's directory on its server, and the marks it leaves. An accepted directory gets the volume's ID, which
// remains even if another server refuses the change.
import { volumeIdAttribute } from './bricks.ts';
import { type Daemon, uuidOfHost } from './daemon.ts';
import { makeDirectoryNode, setEntry, syncNode } from './disk.ts';
import { isConnected } from './links.ts';
import { directoryAt, locate, mustWrite } from './machine.ts';
import type { BrickConfig } from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

const useForce = "Or use 'force' at the end of the command if you want to override this behavior.";

/** Returns the server of each named brick as known to `origin`, or why it is unknown. */
export function resolveBricks(
  world: World,
  origin: Daemon,
  names: readonly string[],
): { ok: true; bricks: BrickConfig[] } | { ok: false; text: string } {
  const bricks: BrickConfig[] = [];
  for (const name of names) {
    const at = name.indexOf(':/');
    const [host, path] = [name.slice(0, at), name.slice(at + 1)];
    const uuid = uuidOfHost(origin, host);
    if (uuid === null) return { ok: false, text: `Host ${host} is not in 'Peer in Cluster' state` };
    const text = whyAway(world, origin, { host, uuid });
    if (text !== null) return { ok: false, text };
    bricks.push({ host, path, uuid, isArbiter: false, isDecommissioned: false });
  }
  return { ok: true, bricks };
}

/** Each server checks again under the lock, because the owner may have died in the meantime and would be skipped. */
function whyAway(
  world: World,
  daemon: Daemon,
  { host, uuid }: Pick<BrickConfig, 'host' | 'uuid'>,
): string | null {
  const owner = daemonOf(world, uuid);
  const isAway = owner !== null && owner !== daemon && !isConnected(world, daemon, owner);
  return isAway ? `Host ${host} not connected` : null;
}

/** Returns why two bricks of a subvolume may not be in their places, or null. */
export function judgeSets(bricks: readonly BrickConfig[], size: number, kind: string): string | null {
  for (let first = 0; first < bricks.length; first += size) {
    const owners = bricks.slice(first, first + size).map(({ uuid }) => uuid);
    if (new Set(owners).size < owners.length) {
      return `Multiple bricks of a ${kind} volume are present on the same server. This setup is not optimal. Bricks should be on different nodes to have best fault tolerant configuration. Use 'force' at the end of the command if you want to override this behavior. `;
    }
  }
  return null;
}

/** Checks and marks those directories in `bricks` that are on this server. Returns the first refusal, or null. */
export function prepareBricks(
  world: World,
  daemon: Daemon,
  bricks: readonly BrickConfig[],
  volumeId: string,
  isForced: boolean,
): string | null {
  for (const brick of bricks) {
    const text =
      whyAway(world, daemon, brick) ?? (brick.uuid === daemon.uuid ? whyNot(daemon, brick, isForced) : null);
    if (text !== null) return text;
    if (brick.uuid === daemon.uuid) mark(daemon, brick, volumeId);
  }
  return null;
}

function whyNot(daemon: Daemon, { host, path }: BrickConfig, isForced: boolean): string | null {
  if (isOccupied(daemon, path)) {
    return `Brick: ${host}:${path} not available. Brick may be containing or be contained by an existing brick.`;
  }
  const create = (reason: string) =>
    `Failed to create brick directory for brick ${host}:${path}. Reason : ${reason} `;
  try {
    const { mount, node } = locate(daemon.machine, path);
    if (node === null) mustWrite(mount, path);
    if (mount.mountPoint === path && !isForced)
      return `The brick ${host}:${path} is a mount point. Please create a sub-directory under the mount point and use that as the brick directory. ${useForce}`;
    if (mount.mountPoint === '/' && !isForced) {
      return `The brick ${host}:${path} is being created in the root partition. It is recommended that you don't use the system's root partition for storage backend. ${useForce}`;
    }
    if (mount.disk.state !== 'healthy') return create('Read-only file system');
  } catch (error) {
    return create(
      reasons[error instanceof Error && 'code' in error ? `${error.code}` : ''] ?? 'Input/output error',
    );
  }
  if (isForced) return null;
  for (let at = path; at !== '/'; at = at.slice(0, at.lastIndexOf('/')) || '/') {
    if (directoryAt(daemon.machine, at)?.node.xattrs.has(volumeIdAttribute)) {
      return at === path
        ? `${path} is already part of a volume`
        : `parent directory ${at} is already part of a volume`;
    }
  }
  return null;
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'No such file or directory',
  ENOSPC: 'No space left on device',
  EROFS: 'Read-only file system',
};

function isOccupied(daemon: Daemon, path: string): boolean {
  const isInside = (inner: string, outer: string) => inner === outer || inner.startsWith(`${outer}/`);
  for (const config of daemon.volumes.values()) {
    for (const brick of config.bricks) {
      if (brick.uuid !== daemon.uuid) continue;
      if (isInside(path, brick.path) || isInside(brick.path, path)) return true;
    }
  }
  return false;
}

function mark(daemon: Daemon, { path }: BrickConfig, volumeId: string): void {
  const place = locate(daemon.machine, path);
  const { disk } = place.mount;
  const now = daemon.clock.now();
  const node = place.node?.kind === 'directory' ? place.node : makeDirectoryNode(disk, 0o755, now);
  if (place.node === null && place.parent) setEntry(disk, place.parent, place.name, node, now);
  node.xattrs.set(volumeIdAttribute, volumeId);
  if (!node.entries.has('.glusterfs')) {
    setEntry(disk, node, '.glusterfs', makeDirectoryNode(disk, 0o600, now), now);
  }
  syncNode(disk, node);
}
