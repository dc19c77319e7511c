// The names and encodings of the extended attributes of GlusterFS. PURE. All numbers in them are big-endian. A function here can only be
// right if the attributes that it needs were read: the reader throws for one that it cannot read, so an absent one is really missing.

import type { ShardedSize } from '../../../shared/model/report/file-parts.ts';
import type { Copy } from '../../../shared/model/report/heal-entries.ts';
import { type Attributes, type Facts, isFile } from './entry.ts';
import { asUuid, type RecordedPlace, recordedPlaceIn } from './handles.ts';

export const attribute = {
  gfid: 'trusted.gfid',
  /** A mount shows the gfid as a UUID. */
  gfidText: 'glusterfs.gfid.string',
  /** Setting it on a directory of a mount looks a name up with a chosen gfid. */
  gfidHeal: 'glusterfs.gfid.heal',
  /** Setting it on a directory of a mount creates a symbolic link or special file with a chosen gfid. */
  gfidCreate: 'glusterfs.gfid.newfile',
  /** A mount hides the gfid, and shows it under this name, which it does not list. */
  gfidOnMount: 'glusterfs.gfid',
  /** A mount of a brick shows all paths of a file, with colons between them. */
  paths: 'glusterfs.gfidtopath',
  volumeId: 'trusted.glusterfs.volume-id',
  times: 'trusted.glusterfs.mdata',
  /** The subvolume that has the file, or to which it is being moved. */
  linkTo: 'trusted.glusterfs.dht.linkto',
  layout: 'trusted.glusterfs.dht',
  /** Says that this subvolume has the true owner and mode of a directory. */
  layoutMark: 'trusted.glusterfs.dht.mds',
  commitHash: 'trusted.glusterfs.dht.commithash',
  /** Followed by a name, a directory of a mount shows the subvolume that its layout has for it. */
  hashedSubvolume: 'dht.file.hashed-subvol.',
  /** Setting it on a mount moves the file there. */
  migrate: 'trusted.distribute.migrate-data',
  moveRecord: 'trusted.mortar.move',
  moveSync: 'trusted.mortar.synced',
  shardSize: 'trusted.glusterfs.shard.file-size',
  shardBlockSize: 'trusted.glusterfs.shard.block-size',
  /** The size of the whole file. */
  fragmentSize: 'trusted.ec.size',
  fragmentVersion: 'trusted.ec.version',
  fragmentDirty: 'trusted.ec.dirty',
  /** Reading it on a mount heals the entry. */
  fragmentHeal: 'trusted.ec.heal',
  dirty: 'trusted.afr.dirty',
  /** Setting it on a mount blames a brick. */
  replaceBrick: 'trusted.replace-brick',
  badFile: 'trusted.bit-rot.bad-file',
  quotaLimit: 'trusted.glusterfs.quota.limit-set',
  capability: 'security.capability',
  accessAcl: 'system.posix_acl_access',
  defaultAcl: 'system.posix_acl_default',
} as const;

/** A pattern for exactly these names, and for all that match one of the patterns. */
export function anyOf(...names: readonly (string | RegExp)[]): RegExp {
  const sources = names.map((name) =>
    name instanceof RegExp ? name.source : `^${name.replaceAll('.', '\\.')}$`,
  );
  return new RegExp(sources.join('|'));
}

// Identity

/** A UUID, or null if there is no valid one. */
export function gfidIn(attributes: Attributes): string | null {
  return uuidIn(attributes[attribute.gfid]);
}

export function gfidOnMountIn(attributes: Attributes): string | null {
  return uuidIn(attributes[attribute.gfidOnMount]);
}

export function volumeIdIn(attributes: Attributes): string | null {
  return uuidIn(attributes[attribute.volumeId]);
}

/** A file has one for each of its names, unless it was created with storage.gfid2path off. */
export const placeAttributes = /^trusted\.gfid2path\./;

export function placesIn(attributes: Attributes): RecordedPlace[] {
  return Object.entries(attributes).flatMap(
    ([name, hex]) =>
      (placeAttributes.test(name) && recordedPlaceIn(Buffer.from(hex, 'hex').toString('latin1'))) || [],
  );
}

const ofClients = /^(user\.|trusted\.|security\.|system\.posix_acl_(access|default)$)/;
/** Those of GlusterFS, the second name that XFS has for ACLs, and the labels of the brick's own server. */
const ofBricks =
  /^(trusted\.(gfid|pgfid\.|glusterfs\.|afr\.|ec\.|bit-rot\.|distribute\.|tier\.|SGI_)|security\.(selinux|ima|evm)$)/;

/** Those that users set, and that all copies must have alike. */
export const userAttributes = /^(user\.|system\.posix_acl_)/;
export const aclAttributes = /^system\.posix_acl_(access|default)$/;

export function clientAttributes(attributes: Attributes): Attributes {
  return Object.fromEntries(
    Object.entries(attributes).filter(([name]) => ofClients.test(name) && !ofBricks.test(name)),
  );
}

/** Quota limits, the times, and the mark of the subvolume with the true permissions. */
const ofDirectories = /^trusted\.glusterfs\.(quota\.limit-|namespace$|mdata$|dht\.mds$)/;

/** Whether a directory has this attribute on all subvolumes. Each counts the size for a quota itself. */
export function isOfDirectoryCopy(name: string): boolean {
  return (
    ofDirectories.test(name) ||
    (ofClients.test(name) && !ofBricks.test(name) && !name.endsWith('.squota.size'))
  );
}

// Distribution

/** Setgid and sticky. A file has both while it is moved, but users can set them too. */
export const moveBits = 0o3000;

export function hasMoveBits({ status }: Pick<Facts, 'status'>): boolean {
  return (status.mode & moveBits) === moveBits;
}

export function hasLinkMode(entry: Pick<Facts, 'status'>): boolean {
  return (entry.status.mode & 0o7777) === 0o1000 && isFile(entry);
}

/** Whether it only points to another subvolume. */
export function isLinkFile(entry: Facts): boolean {
  return hasLinkMode(entry) && attribute.linkTo in entry.attributes;
}

/** Whether a move of this file has begun and not ended. */
export function isHalfMoved(entry: Facts): boolean {
  return hasMoveBits(entry) && isFile(entry) && attribute.linkTo in entry.attributes;
}

/** The part of all names that a directory assigns to this brick, from 0 to 1; null without a layout. That ends with its first and last hash. */
export function layoutShareIn(attributes: Attributes): number | null {
  const [, first, last] = /^\w{16}(\w{8})(\w{8})$/.exec(attributes[attribute.layout] ?? '') ?? [];
  return first === undefined ? null : (Number(`0x${last}`) - Number(`0x${first}`)) / 0xffffffff;
}

// Heals

export type Aspect = keyof Copy['blames'];
/** The order of the counters of a blame. Each has 32 bits. */
const aspects: readonly Aspect[] = ['data', 'metadata', 'names'];
const zeroCounter = '00000000';

export const blameAttributes = /^trusted\.afr\./;
/** All attributes that can say that a heal is pending. */
export const markAttributes = /^trusted\.(afr\.|ec\.dirty$)/;

/** The attribute in which a brick counts the changes that the brick `client` of the volfile has missed. */
export function blameAttribute(client: string): string {
  return `trusted.afr.${client}`;
}

/** Whether any counter of the attribute `name` is set. */
export function isPending(attributes: Attributes, name: string): boolean {
  return /[^0]/.test(attributes[name] ?? '');
}

export function blamedAspects(hex = ''): Aspect[] {
  return aspects.filter((aspect) => withoutBlame(hex, [aspect]) !== hex);
}

/** The value of a blame with the counters of `reset` at zero. */
export function withoutBlame(hex: string, reset: readonly Aspect[]): string {
  const offsets = reset.map((aspect) => aspects.indexOf(aspect) * zeroCounter.length);
  return hex.replace(/.{8}/g, (counter, offset: number) =>
    offsets.includes(offset) ? zeroCounter : counter,
  );
}

/** The two counters of `fragmentVersion` or `fragmentDirty`. GlusterFS takes a missing attribute for zero. */
export function fragmentCounters(hex = ''): { data: bigint; metadata: bigint } {
  const digits = hex.padStart(32, '0');
  return { data: BigInt(`0x${digits.slice(0, 16)}`), metadata: BigInt(`0x${digits.slice(16, 32)}`) };
}

// Sizes

export function isFragment({ attributes }: Pick<Facts, 'attributes'>): boolean {
  return attribute.fragmentSize in attributes;
}

/** Null unless the file was created with sharding. */
export function blockSizeOf({ attributes }: Pick<Facts, 'attributes'>): number | null {
  return numberIn(attributes[attribute.shardBlockSize]) || null;
}

/** Null unless the file is larger than its first shard. */
export function shardedSizeOf(entry: Pick<Facts, 'attributes'>): ShardedSize | null {
  const [sizeBytes, blockBytes] = [numberIn(entry.attributes[attribute.shardSize]), blockSizeOf(entry)];
  return sizeBytes !== null && blockBytes && sizeBytes > blockBytes ? { sizeBytes, blockBytes } : null;
}

/** What all shards of a file occupy, on any subvolume; null if it is not sharded. GlusterFS can miscount the blocks below zero. */
export function shardedBytesOf({ attributes }: Pick<Facts, 'attributes'>): number | null {
  const blocks = numberIn(attributes[attribute.shardSize], 16);
  return blocks === null ? null : Math.max(0, blocks) * 512;
}

/** The size that clients see. */
export function realSizeOf({ status, attributes }: Facts): number {
  return (
    numberIn(attributes[attribute.shardSize]) ?? numberIn(attributes[attribute.fragmentSize]) ?? status.size
  );
}

/** The same with what was appended on the brick, which a sharded file hides from clients. */
export function heldSizeOf(entry: Facts): number {
  return Math.max(realSizeOf(entry), isFragment(entry) ? 0 : entry.status.size);
}

// Times

/** Each has 16 digits for seconds and 16 for nanoseconds, so times since 1970 can be compared as texts. */
export interface Times {
  readonly ctime: string;
  readonly mtime: string;
  readonly atime: string;
}

/** The times that clients see with features.ctime. They follow the version 1 and eight bytes of flags (posix-metadata-disk.h). */
export function timesIn(attributes: Attributes): Times | null {
  const [, ctime, mtime, atime] =
    /^01\w{16}(\w{32})(\w{32})(\w{32})$/.exec(attributes[attribute.times] ?? '') ?? [];
  return ctime && mtime && atime ? { ctime, mtime, atime } : null;
}

export function timesAttribute({ ctime, mtime, atime }: Times): string {
  return `01${numberAttribute(0)}${ctime}${mtime}${atime}`;
}

/** With fractions. */
export function msOf(time: string): number {
  return (numberIn(time) ?? 0) * 1000 + (numberIn(time, 8) ?? 0) / 1e6;
}

export function nsOf(time: string): bigint {
  return BigInt.asIntN(64, BigInt(`0x${time.slice(0, 16)}`)) * 10n ** 9n + BigInt(`0x${time.slice(16)}`);
}

export function timeOfNs(ns: bigint): string {
  return numberAttribute(ns / 10n ** 9n) + numberAttribute(ns % 10n ** 9n);
}

// Quota

/** Since 3.7.6, their names end with the number of times that quota was enabled. */
export const quotaAttributes = /^trusted\.glusterfs\.quota\.(limit-set|limit-objects|size)(\.([0-9]+))?$/;

/** The numbers in a quota attribute; none if it is missing. A limit begins with the hard one, and `size` has bytes, files and directories. */
export type QuotaNumbers = (name: 'limit-set' | 'limit-objects' | 'size') => number[];

/** Ignores the attributes of earlier times, which GlusterFS removes later. */
export function quotaNumbersIn(attributes: Attributes): QuotaNumbers {
  const found = Object.entries(attributes).flatMap(([key, hex]) => {
    const [, name, , time = 0] = quotaAttributes.exec(key) ?? [];
    return name === undefined ? [] : { name, time: Number(time), hex };
  });
  const newest = Math.max(...found.map(({ time }) => time));
  return (wanted) => {
    const words = found.find(({ name, time }) => name === wanted && time === newest)?.hex.match(/.{16}/g);
    // A removed limit may be stored as -1, and so may a wrong count.
    return words?.map((word) => Math.max(0, numberIn(word) ?? 0)) ?? [];
  };
}

// Values

/** The 64 bits at a byte's `offset`, with their sign. Null if the value is missing or too short. */
export function numberIn(hex: string | undefined, offset = 0): number | null {
  const digits = hex?.slice(2 * offset, 2 * offset + 16);
  return digits?.length === 16 ? Number(BigInt.asIntN(64, BigInt(`0x${digits}`))) : null;
}

export function numberAttribute(number: number | bigint): string {
  return BigInt.asUintN(64, BigInt(number)).toString(16).padStart(16, '0');
}

function uuidIn(hex = ''): string | null {
  return /^[0-9a-f]{32}$/.test(hex) ? asUuid(hex) : null;
}
