// The keys of stored histories: one for each subvolume of a volume, one for its quota, and one for each of its shares and limited directories.

import { memoize } from '../../../shared/lib/memoize.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { QuotaUnit } from '../../../shared/model/report/directory-quota.ts';
import { pathOfShare, type Share } from '../../../shared/model/share/share.ts';
import { subvolumeSize, type Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec } from './cluster.ts';

/**
 * The volume's id and the subvolume's first brick. It stays the same when subvolumes are added, and changes when that brick is replaced.
 */
export type SubvolumeKey = string & { readonly __brand: 'SubvolumeKey' };

interface Keyed {
  readonly bricks: readonly { readonly brick: { readonly host: string; readonly path: string } }[];
}

export function subvolumeKey(volume: VolumeId, { bricks }: Keyed): SubvolumeKey {
  return keyOf(volume, bricks[0]?.brick);
}

/** The same key for the subvolume at `index` of `volume`, even if its first brick is not known. */
export function subvolumeKeyAt(volume: Volume, index: number): SubvolumeKey {
  return keysOfBricks(volume)[index * subvolumeSize(volume)] ?? keyOf(volume.id, undefined);
}

/** Cached, because each activation needs the keys of all subvolumes. */
const keysOfBricks = memoize(({ id, bricks }: Volume) => bricks.map((brick) => keyOf(id, brick)));

function keyOf(volume: VolumeId, first: Parameters<typeof brickSpec>[0] | undefined): SubvolumeKey {
  return `${volume} ${first === undefined ? '' : brickSpec(first)}` as SubvolumeKey;
}

export function quotaKey(volume: VolumeId): SubvolumeKey {
  return `${volume} quota` as SubvolumeKey;
}

export function shareKey(volume: VolumeId, share: Pick<Share, 'name'>): SubvolumeKey {
  return `${volume} ${pathOfShare(share)}` as SubvolumeKey;
}

/** The history of a limit on files has their number in place of bytes. */
export function directoryKey(
  volume: VolumeId,
  { path, unit }: { path: string; unit: QuotaUnit },
): SubvolumeKey {
  return `${volume} ${unit === 'files' ? '/' : ''}${path}` as SubvolumeKey;
}

/** Whether the history is that of a share or another directory. Subvolumes have a host name before their path. */
export function isShareKey(key: SubvolumeKey): boolean {
  return key.startsWith('/', key.indexOf(' ') + 1);
}
