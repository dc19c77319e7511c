// The files that clients write, and their location: each file is in one subvolume, on the bricks that were up. Acknowledged files are
// remembered, so laws can check their number of copies.

import { leavingOption } from '../../../shared/model/volume/volume.ts';
import { indexOf, isBrickUp } from './bricks.ts';
import { type Disk, freeBytesOf, makeFileNode, putData, removeData, setEntry } from './disk.ts';
import { directoryAt } from './machine.ts';
import { type BrickConfig, brickName, subvolumesOf, type VolumeConfig } from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

/** cluster.min-free-disk: a new file goes to another subvolume if less than this share is free. */
const minFreeShare = 0.1;

export type WriteResult = { kind: 'written'; file: string } | { kind: 'failed'; code: 'ENOSPC' | 'ENOTCONN' };

/** Writes one new file of `bytes` to a volume. Clients only get an acknowledgement; the data is on the disks. */
export function writeFile(world: World, volume: string, bytes: number): WriteResult {
  const config = newestConfig(world, volume);
  if (config?.status !== 'started') return { kind: 'failed', code: 'ENOTCONN' };
  const set = chooseSubvolume(world, config);
  if (!set) return { kind: 'failed', code: 'ENOTCONN' };
  if (!hasQuorumOf(world, config, set)) return { kind: 'failed', code: 'ENOTCONN' };
  const file = world.newUuid();
  if (!putFile(world, config, set, file, bytes, reserveShareOf(config))) {
    return { kind: 'failed', code: 'ENOSPC' };
  }
  world.files.get(config.id)?.set(file, bytes);
  return { kind: 'written', file };
}

/** storage.reserve: a brick refuses client writes if less than this share is free. Only percentages are supported here. */
function reserveShareOf({ options }: VolumeConfig): number {
  return Number(options.get('storage.reserve') ?? 1) / 100;
}

/**
 * The output of `df` for a mount. Each subvolume counts with its fullest data brick, without the reserve. Bricks of the volume on the same
 * disk each count with an equal part of it. Null if a disk cannot be read.
 */
export function spaceOnMount(world: World, volume: string): { sizeBytes: number; freeBytes: number } | null {
  const config = newestConfig(world, volume);
  if (config === null) return null;
  const sum = { sizeBytes: 0, freeBytes: 0 };
  const used = config.bricks.map((brick) => placeOf(world, brick)?.mount.disk);
  const bricksOn = (disk: Disk) => used.filter((other) => other === disk).length;
  for (const set of subvolumesOf(config)) {
    const disks = set.flatMap((brick) =>
      brick.isArbiter ? [] : [placeOf(world, brick)?.mount.disk ?? null],
    );
    if (disks.includes(null)) return null;
    const known = disks.filter((disk) => disk !== null);
    const free = known.map(
      (disk) => (freeBytesOf(disk) - disk.sizeBytes * reserveShareOf(config)) / bricksOn(disk),
    );
    const data = Math.max(1, config.disperseCount - config.redundancyCount);
    sum.sizeBytes += Math.min(...known.map((disk) => disk.sizeBytes / bricksOn(disk))) * data;
    sum.freeBytes += Math.max(0, Math.min(...free)) * data;
  }
  return sum;
}

/** Returns the newest configuration of all servers, because clients get updates from every server that they are connected to. */
export function newestConfig(world: World, volume: string): VolumeConfig | null {
  let newest: VolumeConfig | null = null;
  for (const { volumes } of world.daemons.values()) {
    const config = volumes.get(volume);
    if (config && (newest === null || config.version > newest.version)) newest = config;
  }
  return newest;
}

/** The volfile filter of the agents makes the mark of Mortar act like a removal. */
export function isLeaving({ options }: VolumeConfig, set: readonly BrickConfig[]): boolean {
  return set.some((brick) => brick.isDecommissioned || brickName(brick) === options.get(leavingOption));
}

function chooseSubvolume(world: World, config: VolumeConfig): BrickConfig[] | null {
  const layout = world.layouts.get(config.id);
  const sets = subvolumesOf(config).filter(
    (set) => set.some((brick) => layout?.has(brickName(brick))) && !isLeaving(config, set),
  );
  const hashed = sets[Math.floor(world.random() * sets.length)];
  if (!hashed || freeShareOf(world, config, hashed, 0) >= minFreeShare) return hashed ?? null;
  const roomy = sets.filter((set) => freeShareOf(world, config, set, 0) >= minFreeShare);
  const shares = roomy.map((set) => freeShareOf(world, config, set, 0));
  return roomy[shares.indexOf(Math.max(...shares))] ?? hashed;
}

/** Returns the free share of its fullest disk after adding `bytes`; 0 if a disk cannot be read. */
export function freeShareOf(
  world: World,
  config: VolumeConfig,
  set: readonly BrickConfig[],
  bytes: number,
): number {
  return Math.min(
    ...set.map((brick) => {
      const disk = placeOf(world, brick)?.mount.disk;
      return disk ? (freeBytesOf(disk) - copyBytes(config, brick, bytes)) / disk.sizeBytes : 0;
    }),
  );
}

/** Whether enough of its bricks are up for clients to write. */
export function hasQuorumOf(world: World, config: VolumeConfig, set: readonly BrickConfig[]): boolean {
  const up = set.filter((brick) => isUp(world, brick)).length;
  return up >= quorumOf(config);
}

function quorumOf({ replicaCount, disperseCount, redundancyCount }: VolumeConfig): number {
  if (disperseCount > 0) return disperseCount - redundancyCount;
  return replicaCount > 2 ? Math.floor(replicaCount / 2) + 1 : 1;
}

/** Writes a file to all bricks of a subvolume that are up and have room; false if there are too few. */
function putFile(
  world: World,
  config: VolumeConfig,
  set: readonly BrickConfig[],
  file: string,
  bytes: number,
  reserve: number,
): boolean {
  const places = set.map((brick) => {
    const size = copyBytes(config, brick, bytes);
    const found = isUp(world, brick) ? placeOf(world, brick) : null;
    const disk = found?.mount.disk;
    const hasRoom = disk !== undefined && freeBytesOf(disk) - size >= disk.sizeBytes * reserve;
    return found && hasRoom ? { brick, size, disk: found.mount.disk, node: found.node } : null;
  });
  const good = places.filter((place) => place !== null);
  if (good.length < quorumOf(config)) return false;
  for (const { disk, node, size } of good) putData(disk, node, file, size);
  if (good.length < set.length) for (const { brick } of good) markPending(world, brick, file);
  return true;
}

/** Records on a healthy brick that another one lacks a file. */
export function markPending(world: World, brick: BrickConfig, file: string): void {
  const owner = daemonOf(world, brick.uuid);
  const index = owner && indexOf(owner, brick.path);
  if (!index || index.node.entries.has(file)) return;
  const now = world.clock.now();
  setEntry(index.disk, index.node, file, makeFileNode(index.disk, 0, now), now);
}

/** Moves a file to another subvolume; it stays where it is if the other one cannot store it. */
export function moveFile(
  world: World,
  config: VolumeConfig,
  file: string,
  bytes: number,
  from: readonly BrickConfig[],
  to: readonly BrickConfig[],
): void {
  if (!putFile(world, config, to, file, bytes, 0)) return;
  for (const brick of from) {
    const place = placeOf(world, brick);
    if (place) removeData(place.mount.disk, place.node, file);
  }
}

/** Returns the clients' files in a subvolume with their full sizes, from its bricks that are up. */
export function filesOn(world: World, config: VolumeConfig, set: readonly BrickConfig[]): [string, number][] {
  const known = world.files.get(config.id);
  const names = new Set<string>();
  for (const brick of set) {
    if (isUp(world, brick)) for (const file of placeOf(world, brick)?.node.data.keys() ?? []) names.add(file);
  }
  return [...names].map((file) => [file, known?.get(file) ?? 0]);
}

/** Returns how much a brick stores of a file of `bytes`: an arbiter nothing, a dispersed brick its fragment. */
export function copyBytes(config: VolumeConfig, brick: BrickConfig, bytes: number): number {
  if (brick.isArbiter) return 0;
  const data = config.disperseCount - config.redundancyCount;
  return config.disperseCount > 0 ? Math.ceil(bytes / data) : bytes;
}

export function isUp(world: World, { uuid, path }: BrickConfig): boolean {
  const owner = daemonOf(world, uuid);
  return owner !== null && isBrickUp(owner, path);
}

/** Returns the directory of a brick; null if its disk is not mounted or fails, or its server is off. */
export function placeOf(world: World, { uuid, path }: BrickConfig) {
  const owner = daemonOf(world, uuid);
  return owner ? directoryAt(owner.machine, path) : null;
}
