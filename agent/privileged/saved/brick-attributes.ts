// What the attributes of an entry on a brick mean for its clients. PURE.
import type { EntryAttributes } from '../entries/entry-attributes.ts';
import type { Metadata } from './read-archive.ts';

const ofClients = /^(user\.|trusted\.|security\.|system\.posix_acl_(access|default)$)/;
/** Those of GlusterFS, the second name that XFS has for ACLs, and the labels of the brick's own server. */
const ofBricks =
  /^(trusted\.(gfid|pgfid\.|glusterfs\.|afr\.|ec\.|bit-rot\.|distribute\.|tier\.|SGI_)|security\.(selinux|ima|evm)$)/;

const linkTo = 'trusted.glusterfs.dht.linkto';
const sticky = 0o1000;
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

/** For a regular file: whether it only points to another subvolume, or is the unfinished target of a move. */
export function isLinkFile({ mode, attributes }: Pick<Metadata, 'mode' | 'attributes'>): boolean {
  return linkTo in attributes && (mode & sticky) !== 0 && (mode & moving) !== moving;
}

/** For a regular file: whether the brick has only a fragment of its content. */
export function isFragment(attributes: EntryAttributes): boolean {
  return numberAt(attributes['trusted.ec.size'], 0) > 0;
}

/** Null unless this is the first block of a sharded file. */
export function shardingOf(attributes: EntryAttributes): { blockBytes: number; sizeBytes: number } | null {
  const blockBytes = numberAt(attributes['trusted.glusterfs.shard.block-size'], 0);
  const sizeBytes = numberAt(attributes['trusted.glusterfs.shard.file-size'], 0);
  return blockBytes === 0 ? null : { blockBytes, sizeBytes };
}

/** 0 if the value is missing or too short. */
function numberAt(hex: string | undefined, offset: number): number {
  const bytes = Buffer.from(hex ?? '', 'hex');
  return bytes.length < offset + 8 ? 0 : Number(bytes.readBigInt64BE(offset));
}
