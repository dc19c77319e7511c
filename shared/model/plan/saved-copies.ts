// Where a repair saves what it overwrites or deletes, and how much. Mortar never deletes these copies, even if its package is purged.
import { formatBytes } from '../../lib/bytes.ts';

/** An operator can make it a link to a larger disk. */
export const savedRoot = '/var/backups/mortar';

/** For one file or directory, without holes. A busy hard disk reads this much within the time limit of an order. */
export const mostSavedBytes = 16 * 1024 ** 3;
export const mostSavedEntries = 10_000;

/** The space that saved copies leave free on a filesystem. glusterd damages its files on a full one. */
export function keptFreeBytes(sizeBytes: number): number {
  return Math.min(Math.ceil(sizeBytes / 10), 10 * 1024 ** 3);
}

/** For the description of a step. `folder` is the name of a volume, or `glusterd`. */
export function describeSavedPlace(folder: string): string {
  return `${savedRoot}/${folder} (up to ${formatBytes(mostSavedBytes)} each)`;
}
