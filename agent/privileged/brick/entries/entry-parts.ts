// Tells which part of a user's file an entry of a brick is. PURE.
import type { BigIntStats } from 'node:fs';
import type { ShardedSize } from '../../../../shared/model/report/file-parts.ts';
import type { Copy } from '../../../../shared/model/report/heal-entries.ts';
import type { EntryAttributes } from './entry-attributes.ts';

interface Entry {
  readonly stats: BigIntStats;
  readonly attributes: EntryAttributes;
}

export function typeOf(stats: BigIntStats): Copy['type'] {
  if (stats.isFile()) return 'file';
  if (stats.isDirectory()) return 'directory';
  return stats.isSymbolicLink() ? 'symlink' : 'special';
}

export function isLinkFile({ stats, attributes }: Entry): boolean {
  return stats.isFile() && (stats.mode & 0o7777n) === 0o1000n && 'trusted.glusterfs.dht.linkto' in attributes;
}

export function isFragment({ attributes }: Entry): boolean {
  return 'trusted.ec.size' in attributes;
}

/** Null unless the file was created with sharding. */
export function blockSizeOf(entry: Entry): number | null {
  return numberIn(entry, 'trusted.glusterfs.shard.block-size') || null;
}

/** Null unless the file is larger than its first shard. */
export function shardedSizeOf(entry: Entry): ShardedSize | null {
  const sizeBytes = numberIn(entry, 'trusted.glusterfs.shard.file-size');
  const blockBytes = blockSizeOf(entry);
  return sizeBytes !== null && blockBytes && sizeBytes > blockBytes ? { sizeBytes, blockBytes } : null;
}

/** The size that clients see. */
export function realSizeOf(entry: Entry): number {
  return (
    numberIn(entry, 'trusted.glusterfs.shard.file-size') ??
    numberIn(entry, 'trusted.ec.size') ??
    Number(entry.stats.size)
  );
}

/** The same with what was appended on the brick, which a sharded file hides from clients. */
export function heldSizeOf(entry: Entry): number {
  return Math.max(realSizeOf(entry), isFragment(entry) ? 0 : Number(entry.stats.size));
}

/** The inode number that a mount shows: the second half of the gfid. */
export function inodeInMount(gfid: string): bigint {
  return BigInt(`0x${gfid.replaceAll('-', '').slice(16)}`);
}

/** The first 64 bits of an attribute. */
function numberIn({ attributes }: Entry, name: string): number | null {
  const digits = /^[0-9a-f]{16}/.exec(attributes[name] ?? '')?.[0];
  return digits === undefined ? null : Number(BigInt(`0x${digits}`));
}
