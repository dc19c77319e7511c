// The layers between a filesystem and its disks that do not fill the space below them, such as a partition on an enlarged disk.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import { OneOf } from '../schema.ts';

export const mostLayers = 64;
/** A smaller gain is not worth a change. The last allocation group of a filesystem may be too small to be used. */
export const leastGainBytes = 64 * 1024 ** 2;

/** Mortar enlarges these. The others need a key, a resync or a choice of disks. */
const plainKinds = ['partition', 'physical-volume', 'logical-volume'] as const;
const otherKinds = [
  'striped-volume',
  'thin-volume',
  'thin-pool',
  'raid-array',
  'encrypted-device',
  'multipath-device',
  'zfs-pool',
] as const;

export const Layer = Type.Object({
  kind: OneOf([...plainKinds, ...otherKinds]),
  /** For a ZFS pool, the mount point of a dataset. */
  device: AbsolutePath,
  /** The size that it can have once the layers below it are enlarged. */
  sizeBytes: Type.Integer({ minimum: 1 }),
});
export type Layer = Static<typeof Layer>;

/** From the bottom to the device of the filesystem. */
export const Layers = Type.Array(Layer, { minItems: 1, maxItems: mostLayers });

export function describeLayer({ kind, device }: Layer): string {
  if (kind === 'zfs-pool') return `the ZFS pool of ${device}`;
  return `the ${kind.replace('-', ' ').replace('raid', 'RAID')} ${device}`;
}

/** Mortar enlarges all layers or none: an array whose metadata is at the end of a partition is lost until it has grown, too. */
export function arePlain(layers: readonly Layer[]): boolean {
  return layers.every(({ kind }) => plainKinds.some((plain) => plain === kind));
}
