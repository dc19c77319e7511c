// The keys of stored histories: one for each subvolume of a volume, one for its quota and one for each of its shares.
import { memoizeLast } from '../../../shared/lib/memoize.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import { pathOfShare, type Share } from '../../../shared/model/share.ts';
import { subvolumeSize, type Volume } from '../../../shared/model/volume.ts';
import { brickSpec } from './cluster.ts';

/**
 * The volume's id and the subvolume's first brick. It stays the same when subvolumes are added, and changes when that brick is replaced.
 */
export type SubvolumeKey = string & { readonly __brand: 'SubvolumeKey' };

interface Keyed {
  readonly bricks: readonly { readonly brick: { readonly host: string; readonly path: string } }[];
}

export function subvolumeKey(volume: VolumeId, { bricks }: Keyed): SubvolumeKey {
  const [first] = bricks;
  return first === undefined ? (`${volume} ` as SubvolumeKey) : keyOf(first.brick, volume);
}

/** The same key for the subvolume at `index` of `volume`, even if its first brick is not known. */
export function subvolumeKeyAt(volume: Volume, index: number): SubvolumeKey {
  const first = volume.bricks[index * subvolumeSize(volume)];
  return subvolumeKey(volume.id, { bricks: first === undefined ? [] : [{ brick: first }] });
}

/** Cached, because each activation needs the keys of all subvolumes. */
const keyOf = memoizeLast(
  (brick: Parameters<typeof brickSpec>[0], volume: VolumeId) =>
    `${volume} ${brickSpec(brick)}` as SubvolumeKey,
);

export function quotaKey(volume: VolumeId): SubvolumeKey {
  return `${volume} quota` as SubvolumeKey;
}

export function shareKey(volume: VolumeId, share: Pick<Share, 'name'>): SubvolumeKey {
  return `${volume} ${pathOfShare(share)}` as SubvolumeKey;
}

/** Whether the history is that of a share. Subvolumes have a host name before their path. */
export function isShareKey(key: SubvolumeKey): boolean {
  return key.startsWith('/', key.indexOf(' ') + 1);
}
