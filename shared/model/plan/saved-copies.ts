// Where a repair saves what it overwrites or deletes, and how much. Mortar never deletes these copies, even if its package is purged.
import { formatBytes } from '../../lib/bytes.ts';

/** An operator can make it a link to a larger disk. */
export const savedRoot = '/var/backups/mortar';

/** For one file or directory, without holes. A busy hard disk reads this much within the time limit of an order. */
export const mostSavedBytes = 16 * 1024 ** 3;
export const mostSavedEntries = 10_000;

/** A brick refuses writes below its `reserve`: a percentage, or bytes if it is above 100. */
export function reservedBytesOf(sizeBytes: number, reserve: string): number {
  const amount = Number.parseFloat(reserve) || 0;
  return amount > 100 ? amount : Math.ceil((sizeBytes * amount) / 100);
}

/** The space that saved copies leave free on a filesystem. glusterd damages its files on a full one. */
export function keptFreeBytes(sizeBytes: number, reserve = '0'): number {
  return reservedBytesOf(sizeBytes, reserve) + Math.min(Math.ceil(sizeBytes / 10), 10 * 1024 ** 3);
}

/** For the description of a step. `folder` is the name of a volume, or `glusterd`. */
export function describeSavedPlace(folder: string): string {
  return `${savedRoot}/${folder} (up to ${formatBytes(mostSavedBytes)} each)`;
}

/** The parts of one file or directory have the same `id` on all servers. `subvolume` counts from 0 to below `subvolumes`. */
export interface SavedGroup {
  readonly id: string;
  readonly subvolume: number;
  readonly subvolumes: number;
}

/** The shards of one file that a brick had. Each `archive` is in the folder of the note. */
export interface SavedShards {
  readonly gfid: string;
  readonly blockBytes: number;
  readonly archives: readonly { readonly index: number; readonly archive: string }[];
}

export const noteFormat = 2;

/** The JSON file beside an archive. */
export interface SavedNote {
  readonly format: number;
  /** On the brick. */
  readonly path: string;
  readonly owner: string;
  readonly mode: string;
  readonly modified: string;
  /** In hexadecimal digits. */
  readonly attributes: Readonly<Record<string, string>>;
  readonly savedAt: string;
  /** Null if it has no name. */
  readonly volumePath: string | null;
  readonly type: 'file' | 'directory' | 'symlink' | 'special';
  /** As clients see it. For a directory, the bytes in its archive. */
  readonly sizeBytes: number;
  /** `nothing`: a link file, or the copy of an arbiter. `attributes` and `shard-list` have no archive. */
  readonly holds: 'content' | 'first-shard' | 'shard' | 'shard-list' | 'fragment' | 'attributes' | 'nothing';
  readonly group?: SavedGroup;
  readonly shards?: SavedShards;
}
