// What the attributes of an entry on a brick mean for its clients. PURE.
import type { BigIntStats } from 'node:fs';
import type { EntryAttributes } from '../../brick/entries/entry-attributes.ts';
import type { Member, Metadata } from './read-archive.ts';

const ofClients = /^(user\.|trusted\.|security\.|system\.posix_acl_(access|default)$)/;
/** Those of GlusterFS, the second name that XFS has for ACLs, and the labels of the brick's own server. */
const ofBricks =
  /^(trusted\.(gfid|pgfid\.|glusterfs\.|afr\.|ec\.|bit-rot\.|distribute\.|tier\.|SGI_)|security\.(selinux|ima|evm)$)/;

const linkTo = 'trusted.glusterfs.dht.linkto';
/** A rebalance sets both bits while it copies a file. */
const moving = 0o3000;

export function clientAttributes(attributes: EntryAttributes): EntryAttributes {
  return Object.fromEntries(
    Object.entries(attributes).filter(([name]) => ofClients.test(name) && !ofBricks.test(name)),
  );
}

export function asClientsSee({ uid, gid, mode, modifiedSeconds, attributes }: Metadata): Metadata {
  // After a version and flags, it has seconds and nanoseconds of ctime, mtime and atime.
  const times = attributes['trusted.glusterfs.mdata'];
  const noted = numberAt(times, 25) + numberAt(times, 33) / 1e9;
  return {
    uid,
    gid,
    mode: linkTo in attributes && (mode & moving) === moving ? mode & ~moving : mode,
    modifiedSeconds: noted === 0 ? modifiedSeconds : noted,
    attributes: clientAttributes(attributes),
  };
}

/** For entry-parts.ts, which reads no other stats than these. */
export function asEntry({ kind, mode, sizeBytes, attributes }: Member): {
  stats: BigIntStats;
  attributes: EntryAttributes;
} {
  const stats = { isFile: () => kind === 'file', mode: BigInt(mode), size: BigInt(sizeBytes) };
  return { stats: stats as BigIntStats, attributes };
}

/** A write on the brick does not change the recorded size of a sharded file, and a hole at its end changes only that. */
export function wholeSizeOf({ sizeBytes, attributes }: Member): number {
  return Math.max(sizeBytes, numberAt(attributes['trusted.glusterfs.shard.file-size'], 0));
}

/** 0 if the value is missing or too short. */
function numberAt(hex: string | undefined, offset: number): number {
  const bytes = Buffer.from(hex ?? '', 'hex');
  return bytes.length < offset + 8 ? 0 : Number(bytes.readBigInt64BE(offset));
}
