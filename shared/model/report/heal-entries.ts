// The files behind the number of pending heals. No brick alone shows why a file waits, so each reports a sample of its heal index, and the
// coordinator asks the other bricks of the set about the same files. All times are ms since 1970 by the clock of the brick's server.

import { type Static, Type } from 'typebox';
import { EntryPath, Gfid } from '../entry-names.ts';
import { AbsolutePath } from '../names.ts';
import { inPlace, Nullable, OneOf } from '../schema.ts';
import { UsageInquiry } from './brick-usage.ts';
import { ShardedSize, Tree } from './file-parts.ts';
import { LockInquiry } from './locks.ts';

/** The marks that a server samples at a time, on all its bricks together. */
export const mostSampled = 64;
export const mostInspectedBricks = 32;
/** A sample also has related entries, and a set has several samples. */
export const askedPerSampled = 4;

const Count = Type.Integer({ minimum: 0 });
/** The bricks, as HOST:PATH, that have missed a change according to this one (trusted.afr.*). */
const Blamed = Type.Array(Type.String({ maxLength: 4400 }), { maxItems: 64, ...inPlace });

/** A file or directory. The path is null if its brick knows none. */
export const EntryName = Type.Object({ gfid: Gfid, path: Nullable(EntryPath) });
export type EntryName = Static<typeof EntryName>;

const EntryType = OneOf(['file', 'directory', 'symlink', 'special'] as const);
export const mostNames = 4;

export const Copy = Type.Object({
  gfid: Gfid,
  type: EntryType,
  /** On the brick. */
  sizeBytes: Type.Number({ minimum: 0 }),
  modifiedAt: Type.Number(),
  uid: Count,
  gid: Count,
  mode: Count,
  /** Of its ACLs and the other extended attributes of clients. */
  attributesHash: Type.String({ maxLength: 16 }),
  /** Whether it only exists in .glusterfs. */
  isNameless: Type.Boolean(),
  blames: Type.Object({ data: Blamed, metadata: Blamed, names: Blamed }),
  /** Its hard links on this brick. */
  nameCount: Type.Optional(Count),
  /** Set if it only points to the subvolume that has the file. */
  isLinkFile: Type.Optional(Type.Boolean()),
  sharded: Type.Optional(ShardedSize),
  /** As clients see it, if that is not `sizeBytes`. */
  realBytes: Type.Optional(Type.Number({ minimum: 0 })),
  /** The size of its shards, also if it is too small to have any. */
  blockBytes: Type.Optional(Type.Number({ minimum: 0 })),
});
export type Copy = Static<typeof Copy>;

/** The size that clients see. */
export function realBytesOf(copy: Pick<Copy, 'sizeBytes' | 'sharded' | 'realBytes'>): number {
  return copy.realBytes ?? copy.sharded?.sizeBytes ?? copy.sizeBytes;
}

/** Whether its first shard is longer than the size that clients see. A heal has then brought the size of a copy that was truncated. */
export function isCut(copy: Copy): boolean {
  return copy.blockBytes !== undefined && copy.sizeBytes > realBytesOf(copy);
}

export const HealEntry = Type.Object({
  ...EntryName.properties,
  /** False if it is only reported because the coordinator has asked. */
  isSampled: Type.Boolean(),
  /** When the agent first saw it in the heal index. Null if it is not there. */
  markedSince: Nullable(Count),
  /** What the brick has with this gfid, and what it has at this path. */
  copy: Nullable(Copy),
  atPath: Nullable(Copy),
  parent: Nullable(Type.Object({ gfid: Gfid, blames: Blamed })),
  /** Whether a directory above it has names to heal. */
  isBelowHeal: Type.Boolean(),
  /** Since when each inspection has found the same identity and blames, for `copy`, and for `atPath` and `parent`. */
  sameSince: Type.Object({ copy: Count, path: Count }),
  /** The first paths of the copy, if it has several, or was asked for without one. */
  names: Type.Optional(Type.Array(EntryPath, { maxItems: mostNames })),
  /** What is at the path without a gfid. */
  foreign: Type.Optional(Type.Object({ type: EntryType, sizeBytes: Type.Number({ minimum: 0 }) })),
  /** Of a directory at one of the `counted` paths. Null if it has too many entries or sharded files. */
  tree: Type.Optional(Nullable(Tree)),
});
export type HealEntry = Static<typeof HealEntry>;

export const HealInspection = Type.Object({
  startedAt: Count,
  /** The number of pending heals up to five minutes ago. */
  earlier: Type.Object({ at: Count, count: Count }),
  entries: Type.Array(HealEntry, { maxItems: (askedPerSampled + 2) * mostSampled }),
});
export type HealInspection = Static<typeof HealInspection>;

const BrickInquiry = Type.Object({
  path: AbsolutePath,
  sampleSize: Type.Integer({ minimum: 0, maximum: mostSampled }),
  asked: Type.Array(EntryName, { maxItems: askedPerSampled * mostSampled }),
  /** The paths among them whose directories a repair could remove. */
  counted: Type.Optional(Type.Array(EntryPath, { maxItems: askedPerSampled * mostSampled })),
});
export type BrickInquiry = Static<typeof BrickInquiry>;

/** The coordinator's request to a server. The next report has the answer. */
export const HealInquiry = Type.Object({
  bricks: Type.Array(BrickInquiry, { maxItems: mostInspectedBricks }),
  /** These two come in place of `bricks`. */
  usage: Type.Optional(UsageInquiry),
  locks: Type.Optional(LockInquiry),
});
export type HealInquiry = Static<typeof HealInquiry>;

export function entryKey({ gfid, path }: EntryName): string {
  return `${path ?? ''}/${gfid}`;
}

/** As GlusterFS shows it: `/films/a.mkv`, or `<gfid:…>`. */
export function describeEntry({ gfid, path }: EntryName): string {
  if (path === null) return `<gfid:${gfid}>`;
  return path === '.' ? '/' : `/${path}`;
}

/** The average length of paths at which a full list still fits into its message. */
export const charactersPerPath = 400;

/** The first `most` different entries, or fewer if their paths are very long. */
export function firstEntries<T extends EntryName>(entries: readonly T[], most: number): T[] {
  const taken = new Map<string, T>();
  let room = most * charactersPerPath;
  for (const entry of entries) {
    const length = entry.path?.length ?? 0;
    if (taken.size === most) break;
    if (length > room || taken.has(entryKey(entry))) continue;
    room -= length;
    taken.set(entryKey(entry), entry);
  }
  return [...taken.values()];
}
