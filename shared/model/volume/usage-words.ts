// The words about the usage of a volume that the command and the page share.
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';

export const amountTitles = [
  ['files', 'Files'],
  ['deletedOpen', 'Deleted but open'],
  ['orphans', 'Orphans'],
] as const;

export const wasteTitle = 'Waste';
export const trashTitle = 'Trash';

export function describeWasteAmount({
  inodes,
  bytes,
}: {
  readonly inodes: number;
  readonly bytes: number;
}): string {
  return inodes === 0 ? 'none' : `${formatBytes(bytes)} and ${counted(inodes, 'inode')}`;
}

export const diskPartTitles = [
  ['usedBytes', 'Used'],
  ['ownBytes', 'This volume'],
  ['otherVolumesBytes', 'Other volumes'],
  ['leftoverBytes', 'Leftovers'],
  ['otherBytes', 'Other data'],
  ['changedBytes', 'Since scan'],
] as const;

export function describeAmount(amount: { readonly count: number; readonly bytes: number } | null): string {
  if (amount === null) return 'unknown';
  return amount.count === 0 ? 'none' : `${formatBytes(amount.bytes)} in ${counted(amount.count, 'file')}`;
}

/** Null if all subvolumes were scanned. */
export function describeUnscanned(unscanned: readonly number[], volume = 'VOLUME'): string | null {
  if (unscanned.length === 0) return null;
  return `No complete scan yet of ${counted(unscanned.length, 'subvolume')}. It needs an agent that is online; brick_walk in agent.toml sets its speed. To scan now: mortar volume usage ${volume} --refresh`;
}

export function describeOrigin(volume: string | null): string {
  return volume === null ? 'a deleted volume' : `a former brick of ${volume}`;
}

export function describeAge(volume: string): string {
  return `Directories and files are as of the scan. To scan now: mortar volume usage ${volume} --refresh`;
}
