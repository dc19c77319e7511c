// Finds a brick with the others of its set, and whether it is alive, dead or unknown. A brick is dead only if its own server reports it as
// down, or if neither the agent nor any peer can reach that server. An offline agent alone proves nothing.
import { counted } from '../../../shared/lib/counted.ts';
import { type BrickName, isSameBrick } from '../../../shared/model/plan/brick-name.ts';
import type { Peer } from '../../../shared/model/report/gluster.ts';
import { dataBricksPerSubvolume, type Volume } from '../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  dataFilesystemsOf,
} from '../cluster/cluster.ts';
import { deadMembers, poolOf } from '../pool/pool.ts';

export interface BrickInSet {
  readonly member: ClusterBrick;
  /** The subvolume's index, from 0. */
  readonly index: number;
  readonly others: readonly ClusterBrick[];
}

export type Liveness =
  { readonly kind: 'alive' } | { readonly kind: 'dead' | 'unknown'; readonly sentence: string };

export function findBrick({ subvolumes }: ClusterVolume, wanted: BrickName): BrickInSet | undefined {
  for (const { bricks, index } of subvolumes) {
    const member = bricks.find(({ brick }) => isSameBrick(brick, wanted));
    if (member !== undefined) return { member, index, others: bricks.filter((other) => other !== member) };
  }
  return undefined;
}

/** Whether the brick is up, by the reports of online servers. */
export function livenessOf(cluster: Cluster, volume: ClusterVolume, member: ClusterBrick): Liveness {
  const spec = brickSpec(member.brick);
  if (member.server?.isFresh !== true) return livenessOfServer(cluster, volume, member);
  if (member.isUp === false) return { kind: 'dead', sentence: `${spec} is down` };
  if (member.isUp === null) return { kind: 'unknown', sentence: `the state of ${spec} is unknown` };
  if (member.filesystem === null) {
    return { kind: 'unknown', sentence: `${spec} is up, but its filesystem is not reported as mounted` };
  }
  return { kind: 'alive' };
}

function livenessOfServer(cluster: Cluster, volume: ClusterVolume, { brick }: ClusterBrick): Liveness {
  const pool = poolOf(cluster, volume);
  const name = pool.find(({ uuid }) => uuid === brick.peer)?.name ?? brick.host;
  const isConnected = (peer: Peer): boolean => peer.uuid === brick.peer && peer.isConnected;
  const hearers = pool.filter(({ server }) => server?.isFresh && server.gluster?.peers.some(isConnected));
  if (hearers.length > 0) {
    const peers = counted(hearers.length, 'peer');
    return {
      kind: 'unknown',
      sentence: `${name} sends no data, but ${peers} still ${hearers.length === 1 ? 'sees' : 'see'} its glusterd as connected. If the server is dead, they notice it within a minute: then try again`,
    };
  }
  if (!deadMembers(pool).some(({ uuid }) => uuid === brick.peer)) {
    return { kind: 'unknown', sentence: `no recent data from ${name} or any of its peers` };
  }
  return { kind: 'dead', sentence: `${name} is offline, and its glusterd is not connected to any peer` };
}

/**
 * Whether the brick is alive and its set could not lose another brick without it. Gluster drops the old brick as soon as it is replaced, so
 * a copy is missing until the new one is healed.
 */
export function isNeededWhileAlive(cluster: Cluster, volume: ClusterVolume, found: BrickInSet): boolean {
  return (
    volume.volume.kind !== 'distribute' &&
    toleratedLosses(volume.volume, found.others) === 0 &&
    livenessOf(cluster, volume, found.member).kind === 'alive'
  );
}

/**
 * How many more of `good`, complete bricks of one set, can be lost before files are lost; negative if files are lost already. An arbiter
 * has no copy: it only knows which copy is right.
 */
export function toleratedLosses(volume: Volume, good: readonly ClusterBrick[]): number {
  const copies = good.filter(({ brick }) => !brick.isArbiter).length;
  return copies - dataBricksPerSubvolume(volume);
}

/**
 * The bytes that a heal from `sources` writes beyond the data of the fullest one, as far as their scans have seen: on a dispersed volume, it fills
 * the holes of sparse files with zeros. ZFS is left out, because compressed files look sparse there.
 */
export function filledHoleBytes({ volume }: ClusterVolume, sources: readonly ClusterBrick[]): number {
  if (volume.kind !== 'disperse') return 0;
  const measured = sources.filter(({ filesystem }) => filesystem?.type !== 'zfs');
  // A brick that was healed earlier has these zeros already.
  const fullest = Math.max(0, ...sources.map(({ heldBytes }) => heldBytes ?? 0));
  return Math.max(
    0,
    ...measured.map(({ seen, heldBytes }) => (heldBytes ?? 0) + (seen?.walk?.holeBytes ?? 0) - fullest),
  );
}

/**
 * A key for the filesystems from which the brick's files come: by a heal, or by a move of its whole subvolume. Only the usage of whole
 * filesystems is known, so new bricks with the same source together need that amount only once. Undefined if the brick counts alone.
 */
export function sourceOf(
  volume: ClusterVolume,
  { member, others }: BrickInSet,
  isMoved = false,
): string | undefined {
  const bricks = isMoved ? [member, ...others] : others;
  const isKnown = bricks.every(
    ({ isUp, sharedBy, heldBytes }) => isUp && sharedBy === 1 && heldBytes !== null,
  );
  if (!isKnown) return undefined;
  const filesystems = dataFilesystemsOf({ bricks }).sort();
  // Moves share nothing with heals: each checks the room again, and a heal does not empty its source.
  if (isMoved) return `moved from ${filesystems.join()}`;
  return member.brick.isArbiter || filledHoleBytes(volume, others) > 0 ? undefined : filesystems[0];
}
