// Parses the output of `stat` and `getfattr` for many paths, PURE. The output omits missing paths.
import { unescapeOctal } from '../../../shared/lib/unescape-octal.ts';
import { type EntryAttributes, gfidIn } from './entries/entry-attributes.ts';
import { type Entry, type Identity, mostClockErrorMs } from './judge-entry.ts';

/** The inode data of one path. */
export type StatLine = Omit<Entry, 'path' | 'place'>;

/** Format for `stat`. NUL ends each path, because names may contain any other character. */
export const statFormat = '%f %i %h %s %b %.9Y %n\\0';

/** The unit of `%b` on Linux. */
const blockBytes = 512;
const moveBits = 0o3000;

/** Parses the output of `stat --printf=${statFormat}`, by path. */
export function parseStat(text: string): Map<string, StatLine> {
  const lines = new Map<string, StatLine>();
  for (const record of text.split('\0')) {
    const [, mode, inode, links, size, blocks, seconds, path] =
      /^([0-9a-f]+) (\d+) (\d+) (\d+) (\d+) (-?\d+\.\d+) (.+)$/s.exec(record) ?? [];
    if (path === undefined) continue;
    lines.set(path, {
      ...kindOfMode(Number.parseInt(mode ?? '', 16)),
      inode: Number(inode),
      links: Number(links),
      holeBytes: Math.max(0, Number(size) - Number(blocks) * blockBytes),
      diskBytes: Number(blocks) * blockBytes,
      shownBytes: shownBytesOf(Number(size), Number(blocks) * blockBytes),
      modifiedAt: Math.round(Number(seconds) * 1000),
    });
  }
  return lines;
}

export function shownBytesOf(size: number, diskBytes: number): number {
  return Math.min(diskBytes, Math.ceil(size / blockBytes) * blockBytes);
}

export function kindOfMode(mode: number): Pick<StatLine, 'type' | 'hasMoveBits'> {
  return { type: typeOf(mode), hasMoveBits: (mode & moveBits) === moveBits };
}

function typeOf(mode: number): StatLine['type'] {
  const format = mode & 0xf000;
  if (format === 0x8000) return 'file';
  return format === 0x4000 ? 'directory' : 'other';
}

/** Gluster's extended attributes of a path. */
export type Attributes = Omit<Identity, 'link'>;

/** The attributes to read, for `getfattr -m`. */
export const attributePattern = '^trusted\\.(gfid|glusterfs\\.(mdata|dht\\.linkto|shard\\.file-size))$';

/** Parses the output of `getfattr -d -e hex`, by path; paths without a gfid are omitted. */
export function parseAttributes(text: string): Map<string, Attributes> {
  const found = new Map<string, Attributes>();
  for (const [path, lines] of splitByPath(text)) {
    const identity = identityIn(Object.fromEntries(lines.split('\n').map((line) => line.split('=0x'))));
    if (identity !== null) found.set(path, identity);
  }
  return found;
}

/** Null without a gfid. */
export function identityIn(values: EntryAttributes): Attributes | null {
  const gfid = gfidIn(values);
  if (gfid === null) return null;
  return {
    gfid,
    notedAt: notedTime(values['trusted.glusterfs.mdata']),
    isPointer: 'trusted.glusterfs.dht.linkto' in values,
    ...shardsIn(values['trusted.glusterfs.shard.file-size']),
  };
}

/** Returns the lines of `getfattr -d` for each path. */
export function splitByPath(text: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const block of text.split('\n\n')) {
    const [, name, lines = ''] = /^# file: ([^\n]*)\n(.*)$/s.exec(block.trim()) ?? [];
    if (name !== undefined) found.set(unescapeOctal(name), lines);
  }
  return found;
}

/**
 * One byte for the version, eight for flags, then ctime, mtime and atime, each with 64 bits of seconds and nanoseconds
 * (posix-metadata-disk.h).
 */
function notedTime(hex: string | undefined): number | null {
  if (hex === undefined || !/^01[0-9a-f]{112}$/.test(hex)) return null;
  const bytes = Buffer.from(hex, 'hex');
  const timeAt = (offset: number) =>
    Number(bytes.readBigInt64BE(offset)) * 1000 + Math.round(Number(bytes.readBigInt64BE(offset + 8)) / 1e6);
  const [ctime, mtime] = [timeAt(9), timeAt(25)];
  // A write never lowers the time, so one that was set to the future is not that of the last write.
  return mtime - ctime > mostClockErrorMs ? null : mtime;
}

/** The third of four 64-bit numbers counts the blocks. GlusterFS can miscount them below zero. */
export function shardsIn(hex: string | undefined): Pick<Identity, 'shardedBytes'> {
  if (hex === undefined || !/^[0-9a-f]{64}$/.test(hex)) return {};
  return { shardedBytes: Math.max(0, Number(Buffer.from(hex, 'hex').readBigInt64BE(16))) * blockBytes };
}
