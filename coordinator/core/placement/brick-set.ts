// The shape of a volume's subvolumes, and planned ones: their bricks in Gluster's order, and the space that they add.
import type { AbsolutePath, ServerName, VolumeName } from '../../../shared/model/names.ts';
import type { Space } from '../../../shared/model/plan/plan.ts';
import { dataBricksPerSubvolume, subvolumeSize, type Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterSlot } from '../cluster/cluster.ts';

/** The composition of a volume's subvolumes. `data` counts the members with whole data or fragments, without arbiters. */
export interface Shape {
  readonly members: number;
  readonly data: number;
  readonly arbiters: number;
  /** The capacity of a subvolume, in bricks. */
  readonly dataBricks: number;
}

export interface ChosenBrick {
  readonly server: ServerName;
  readonly slot: ClusterSlot;
  readonly path: AbsolutePath;
  readonly isArbiter: boolean;
}

export interface BrickSet {
  /** The arbiter is last. */
  readonly bricks: readonly ChosenBrick[];
}

export const noSpace: Space = { subvolumes: 0, bricks: 0, sizeBytes: 0, freeBytes: 0 };

export function addSpace(before: Space, added: Space): Space {
  return {
    subvolumes: before.subvolumes + added.subvolumes,
    bricks: before.bricks + added.bricks,
    sizeBytes: before.sizeBytes + added.sizeBytes,
    freeBytes: before.freeBytes + added.freeBytes,
  };
}

/** The shape of the volume's subvolumes. Gluster expands a volume only by whole subvolumes of this shape. */
export function shapeOf(volume: Volume): Shape {
  const members = subvolumeSize(volume);
  const arbiters = volume.kind === 'arbiter' ? volume.arbiterCount : 0;
  return { members, data: members - arbiters, arbiters, dataBricks: dataBricksPerSubvolume(volume) };
}

/**
 * `<slot>/<volume>-<n>`, where n is the subvolume's number or the next free one. The directory of a removed brick must not be reused:
 * Gluster refuses it as "already part of a volume". A long volume name is shortened in the middle, because glusterd names files after a
 * brick's host and full path, and generated names often differ only at the end. `planned` are the paths of other new bricks on its
 * server.
 */
export function freeDirectory(
  slot: ClusterSlot,
  volume: VolumeName,
  number: number,
  planned: readonly string[] = [],
): AbsolutePath {
  const root = slot.slot.path === '/' ? '' : slot.slot.path;
  // A new disk lacks the directories of the bricks that it replaces, and Gluster refuses a brick around another one.
  const taken = new Set([
    ...(slot.slot.entries ?? []),
    ...[...slot.bricks.map((brick) => brick.path), ...planned]
      .filter((path) => path.startsWith(`${root}/`))
      .map((path) => path.slice(root.length + 1).split('/')[0]),
  ]);
  const name = volume.length > 100 ? `${volume.slice(0, 60)}${volume.slice(-40)}` : volume;
  let n = number;
  // Terminates, because the number of taken names is finite.
  while (taken.has(`${name}-${n}`)) n += 1;
  return `${root}/${name}-${n}` as AbsolutePath;
}
