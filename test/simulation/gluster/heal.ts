// The self-heal daemons: they copy missing files between the bricks of a subvolume, and delete the heal markers when all bricks have a
// file.

import { dirtyAttribute, indexOf } from './bricks.ts';
import { copyBytes, isUp, markPending, newestConfig, placeOf } from './clients.ts';
import { isConsistent } from './copies.ts';
import { freeBytesOf, putData, setEntry } from './disk.ts';
import { type BrickConfig, setSizeOf, subvolumesOf, type VolumeConfig } from './volume-config.ts';
import { daemonOf, type World } from './world.ts';

const healedBytesPerSecond = 100 * 1024 ** 2;

/** The root directory, whose entry stays in the index of the other bricks until all files are there. */
const rootGfid = '00000000-0000-0000-0000-000000000001';

/**
 * Marks a brick as new: it has none of the files of its subvolume, and its root directory is dirty. The other bricks get a marker too,
 * unless a self-heal daemon was faster.
 */
export function markNew(
  world: World,
  config: VolumeConfig,
  added: BrickConfig,
  extent: 'alone' | 'with the others',
): void {
  const own = placeOf(world, added)?.node;
  if (config.disperseCount === 0) own?.xattrs.set(dirtyAttribute, '000000000000000000000001');
  if (extent === 'alone') return;
  const set = subvolumesOf(config).find((bricks) => bricks.includes(added)) ?? [];
  for (const brick of set) {
    if (brick === added || !isUp(world, brick)) continue;
    markPending(world, brick, rootGfid);
    for (const file of placeOf(world, brick)?.node.data.keys() ?? []) markPending(world, brick, file);
  }
}

/** Heals every volume for `ms`; returns whether more can be healed. */
export function workOnHeals(world: World, ms: number): boolean {
  let isHealing = false;
  const names = new Set([...world.daemons.values()].flatMap(({ volumes }) => [...volumes.keys()]));
  for (const name of names) {
    const config = newestConfig(world, name);
    if (config?.status !== 'started' || setSizeOf(config) === 1) continue;
    if (config.options.get('cluster.self-heal-daemon') === 'off') continue;
    for (const set of subvolumesOf(config)) {
      if (healSet(world, config, set, (healedBytesPerSecond * ms) / 1_000)) isHealing = true;
    }
  }
  return isHealing;
}

/** Returns whether more can be healed now. */
function healSet(
  world: World,
  config: VolumeConfig,
  set: readonly BrickConfig[],
  mayCopyBytes: number,
): boolean {
  const up = set.flatMap((brick) => {
    const place = isUp(world, brick) ? placeOf(world, brick) : null;
    return place ? [{ brick, place }] : [];
  });
  const needed = config.disperseCount > 0 ? config.disperseCount - config.redundancyCount : 1;
  const pending = new Set(up.flatMap(({ brick }) => [...notesOf(world, brick).keys()]));
  let copiedBytes = 0;
  for (const file of pending) {
    const bytes = world.files.get(config.id)?.get(file);
    if (bytes !== undefined) {
      const holders = up.filter(({ place }) => place.node.data.has(file)).length;
      for (const { brick, place } of up) {
        const size = copyBytes(config, brick, bytes);
        if (holders < needed || place.node.data.has(file) || freeBytesOf(place.mount.disk) < size) continue;
        putData(place.mount.disk, place.node, file, size);
        copiedBytes += Math.max(size, 4_096);
      }
    }
    if (isConsistent(world, set, file)) {
      for (const { brick, place } of up) {
        takeNote(world, brick, file);
        if (file === rootGfid) place.node.xattrs.set(dirtyAttribute, '000000000000000000000000');
      }
    }
    if (copiedBytes >= mayCopyBytes) return true;
  }
  return false;
}

function notesOf(world: World, brick: BrickConfig): Map<string, unknown> {
  const owner = daemonOf(world, brick.uuid);
  const entries = new Map((owner && indexOf(owner, brick.path))?.node.entries ?? []);
  entries.delete('xattrop-00000000');
  return entries;
}

/** Returns the number of files on a brick that need healing on others. */
export function pendingOn(world: World, brick: BrickConfig): number {
  return notesOf(world, brick).size;
}

function takeNote(world: World, brick: BrickConfig, file: string): void {
  const owner = daemonOf(world, brick.uuid);
  const index = owner && indexOf(owner, brick.path);
  if (index?.node.entries.has(file)) setEntry(index.disk, index.node, file, null, world.clock.now());
}
