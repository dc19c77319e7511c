// The words for amounts of files and of waste, in findings and lists.
import { formatBytes } from '../../lib/bytes.ts';
import { counted } from '../../lib/counted.ts';

export function describeWasteAmount(waste: { readonly inodes: number; readonly bytes: number }): string {
  return waste.inodes === 0 ? 'none' : `${formatBytes(waste.bytes)} and ${counted(waste.inodes, 'inode')}`;
}

export function describeAmount(amount: { readonly count: number; readonly bytes: number } | null): string {
  if (amount === null) return 'unknown';
  return amount.count === 0 ? 'none' : `${formatBytes(amount.bytes)} in ${counted(amount.count, 'file')}`;
}
