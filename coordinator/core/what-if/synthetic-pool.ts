// A simulated pool that consists only of numbers: servers, disks, volumes and their content. The content of a brick counts on its disk, so
// volumes on the same disks fill them together.

import { present } from '../../../shared/lib/assert.ts';
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import type { AbsolutePath, PeerUuid, ServerName, VolumeId, Zone } from '../../../shared/model/names.ts';
import type { BrickMove } from '../../../shared/model/report/moves.ts';
import type { VolumeBrick } from '../../../shared/model/volume/volume.ts';
import type { ServerState } from '../cluster/cluster.ts';
import { type SubvolumeKey, subvolumeKey } from '../cluster/subvolume-key.ts';
import type { Shape } from '../placement/brick-set.ts';
import { arbiterShare } from '../placement/shared-disks.ts';
import type { DescribedCluster, DescribedShare, DescribedVolume } from './described-cluster.ts';
import { shapeOfDescribed } from './gluster-volume.ts';

export interface SyntheticDisk {
  /** The mount point, which is also the slot. */
  readonly path: AbsolutePath;
  readonly sizeBytes: number;
  readonly tags: readonly string[];
  /** The content of all bricks on it. */
  usedBytes: number;
  readonly directories: string[];
  /** The subvolumes with a brick on it. */
  readonly holders: SyntheticSubvolume[];
}

export interface SyntheticServer {
  readonly name: ServerName;
  readonly zone: Zone | null;
  readonly uuid: PeerUuid;
  readonly disks: SyntheticDisk[];
  /** Its last state before it was lost; null while it is online. */
  silent: ServerState | null;
  /** Increases with every change that is visible only in its own report. */
  revision: number;
}

export interface SyntheticSubvolume {
  /** The key of its history. */
  readonly key: SubvolumeKey;
  readonly bricks: readonly { readonly brick: VolumeBrick; readonly disk: SyntheticDisk }[];
  /** The disks of its data bricks that can be the fullest of them, now or later. */
  watched: readonly SyntheticDisk[];
  /** The size of its smallest data member × its data bricks, in bytes of files. */
  readonly sizeBytes: number;
  /** The volume's own files on it. */
  usedBytes: number;
  /** Whether existing directories use it, which requires a new layout. */
  isInLayout: boolean;
}

export interface SyntheticShare {
  readonly described: DescribedShare;
  usedBytes: number;
}

export interface SyntheticVolume {
  readonly described: DescribedVolume;
  readonly id: VolumeId;
  readonly shape: Shape;
  readonly subvolumes: SyntheticSubvolume[];
  /** Their content is a part of the volume's. */
  readonly shares: readonly SyntheticShare[];
  rebalances: number;
  /** The last one, which all servers report. */
  move: BrickMove | null;
  /** The options that plans have set. */
  options: Readonly<Record<string, string>>;
}

export interface SyntheticPool {
  /** Its servers and volumes are sorted by name, like those of a real cluster. */
  readonly described: DescribedCluster;
  readonly servers: SyntheticServer[];
  readonly volumes: SyntheticVolume[];
  /** Increases with every change that is visible in a report but not in a beat. */
  revision: number;
  /** Increases with every write to a share. */
  shareRevision: number;
}

/** The host and path of a brick in Gluster. */
export interface SyntheticBrick {
  readonly host: string;
  readonly path: AbsolutePath;
}

/** A pool with the hardware that `described` has on its first day. Its volumes are placed later. */
export function createPool(described: DescribedCluster): SyntheticPool {
  const sorted = {
    ...described,
    servers: sortedByText(described.servers, ({ name }) => name),
    volumes: sortedByText(described.volumes, ({ name }) => name),
  };
  const pool: SyntheticPool = {
    described: sorted,
    servers: [],
    volumes: [],
    revision: 0,
    shareRevision: 0,
  };
  addHardware(pool, 0);
  return pool;
}

/** Adds the servers and disks that are described for `day` or earlier and do not exist yet. */
export function addHardware(pool: SyntheticPool, day: number): void {
  const servers = new Map(pool.servers.map((server) => [server.name, server]));
  for (const [index, described] of pool.described.servers.entries()) {
    if (described.fromDay > day) continue;
    const known = servers.get(described.name);
    const uuid = `00000000-0000-4000-8000-${hexOf(index)}` as PeerUuid;
    const { name, zone } = described;
    const server = known ?? { name, zone, uuid, disks: [], silent: null, revision: 0 };
    for (const [position, { sizeBytes, tags, fromDay }] of described.disks.entries()) {
      const path = `/bricks/b${position + 1}` as AbsolutePath;
      if (fromDay > day || server.disks.some((disk) => disk.path === path)) continue;
      server.disks.push({ path, sizeBytes, tags, usedBytes: 0, directories: [], holders: [] });
      pool.revision += 1;
    }
    if (known !== undefined) continue;
    pool.servers.push(server);
    pool.revision += 1;
  }
  pool.servers.sort((a, b) => compareText(a.name, b.name));
}

/** Creates a volume with these sets of bricks, the arbiter last in each. It is empty and has one layout. */
export function addVolume(
  pool: SyntheticPool,
  described: DescribedVolume,
  sets: readonly (readonly SyntheticBrick[])[],
): SyntheticVolume {
  const index = pool.described.volumes.indexOf(described);
  const id = `aaaaaaaa-aaaa-4aaa-8aaa-${hexOf(index)}` as VolumeId;
  const shape = shapeOfDescribed(described);
  const untouched = { rebalances: 0, move: null, options: {} };
  const shares = described.shares.map((share) => ({ described: share, usedBytes: share.usedBytes }));
  const volume: SyntheticVolume = { described, id, shape, subvolumes: [], shares, ...untouched };
  for (const set of sets) addSubvolume(pool, volume, set);
  for (const subvolume of volume.subvolumes) subvolume.isInLayout = true;
  pool.volumes.push(volume);
  pool.volumes.sort((a, b) => compareText(a.described.name, b.described.name));
  return volume;
}

/** Adds one subvolume with these bricks. Existing directories do not use it yet. */
export function addSubvolume(
  pool: SyntheticPool,
  volume: SyntheticVolume,
  places: readonly SyntheticBrick[],
): void {
  const bricks = places.map(({ host, path }, index) => {
    const server = present(
      pool.servers.find(({ name }) => name === host),
      host,
    );
    const isArbiter = index >= volume.shape.data;
    const disk = makeDirectory(pool, host, path);
    return { brick: { host: server.name, path, peer: server.uuid, isArbiter }, disk };
  });
  const data = bricks.filter(({ brick }) => !brick.isArbiter);
  const sizeBytes = Math.min(...data.map(({ disk }) => disk.sizeBytes)) * volume.shape.dataBricks;
  const key = subvolumeKey(volume.id, { bricks });
  const subvolume = { key, bricks, watched: [], sizeBytes, usedBytes: 0, isInLayout: false };
  volume.subvolumes.push(subvolume);
  for (const { disk } of bricks) disk.holders.push(subvolume);
  const affected = new Set(bricks.flatMap(({ disk }) => disk.holders));
  for (const holder of affected) holder.watched = disksToWatch(holder);
  pool.revision += 1;
}

/** Disks of one size without other bricks fill equally, so the fullest of them remains the fullest. */
function disksToWatch({ bricks }: SyntheticSubvolume): SyntheticDisk[] {
  const disks = bricks.flatMap(({ brick, disk }) => (brick.isArbiter ? [] : [disk]));
  const alike = Map.groupBy(
    disks.filter(({ holders }) => holders.length === 1),
    ({ sizeBytes }) => sizeBytes,
  );
  const fullest = [...alike.values()].map((group) =>
    group.reduce((most, disk) => (disk.usedBytes > most.usedBytes ? disk : most)),
  );
  return [...disks.filter(({ holders }) => holders.length > 1), ...fullest];
}

/** Creates the brick directory `path` on `host` if it does not exist; returns its disk. */
export function makeDirectory(pool: SyntheticPool, host: string, path: AbsolutePath): SyntheticDisk {
  const server = present(
    pool.servers.find(({ name }) => name === host),
    host,
  );
  const disk = present(
    server.disks.find((one) => path.startsWith(`${one.path}/`)),
    `the disk of ${host}:${path}`,
  );
  const name = path.slice(disk.path.length + 1);
  if (!disk.directories.includes(name)) {
    disk.directories.push(name);
    server.revision += 1;
  }
  return disk;
}

/** Adds `bytes` of files to `subvolume` (negative to remove): a share on each data brick, and the arbiter's part. */
export function write({ shape }: SyntheticVolume, subvolume: SyntheticSubvolume, bytes: number): void {
  subvolume.usedBytes += bytes;
  for (const { brick, disk } of subvolume.bricks) {
    disk.usedBytes += (brick.isArbiter ? arbiterShare : 1) * (bytes / shape.dataBricks);
  }
}

/**
 * Distributes `bytes` of files over the volume's subvolumes in proportion to their sizes, replacing the previous content. Returns the total
 * increase of those that gained data.
 */
export function spreadEvenly(volume: SyntheticVolume, bytes: number): number {
  const sizeBytes = volume.subvolumes.reduce((sum, subvolume) => sum + subvolume.sizeBytes, 0);
  let gained = 0;
  for (const subvolume of volume.subvolumes) {
    const more = (bytes * subvolume.sizeBytes) / sizeBytes - subvolume.usedBytes;
    write(volume, subvolume, more);
    gained += Math.max(0, more);
  }
  return gained;
}

/** The total size of the volume's files. */
export function usedBytesOf({ subvolumes }: SyntheticVolume): number {
  return subvolumes.reduce((sum, { usedBytes }) => sum + usedBytes, 0);
}

function hexOf(index: number): string {
  return (index + 1).toString(16).padStart(12, '0');
}
