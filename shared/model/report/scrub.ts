// A scrub compares the copies in one subvolume, in rounds (agent/privileged/work/scrub/README.md). This is what its bricks report.
import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeId, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';

/** Also the name of a file. */
export const ScrubId = Type.String({ maxLength: 160, pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]*$' });

/** Random for each brick. Another server needs it to read the lists. */
export const ListKey = Type.String({ pattern: '^[0-9a-f]{32}$' });

/** A result names at most this many differences, and fewer if their paths are long. */
export const mostDifferences = 200;
/** Of all results of a server, as JSON. */
export const mostDifferenceBytes = 256 * 1024;
export const longestScrubPath = 16_384;
export const mostBricksInSet = 64;

const Count = Type.Integer({ minimum: 0 });
const Digest = Type.String({ maxLength: 64 });
/** From the root of the brick, with a leading slash (lib/path-text.ts). */
const PathText = Type.String({ minLength: 1, maxLength: longestScrubPath });

/** What one brick has under a name. */
export const ScrubCopy = Type.Object({
  type: OneOf(['file', 'directory', 'link', 'special']),
  /** Null if it has none, as after a write to the brick. */
  gfid: Nullable(Type.String({ maxLength: 36 })),
  /** On the brick: of the fragment if dispersed. 0 on an arbiter, and for all but files. */
  size: Count,
  /** The permission bits. */
  mode: Count,
  uid: Count,
  gid: Count,
  /** Of the attributes and ACLs of users, the target of a link, the number of a device, and the size of a sharded file. */
  attributes: Digest,
  /** `trusted.ec.version` and `trusted.ec.size` of a fragment. */
  version: Type.Optional(Digest),
  /** SHA-256 of a replica. Null if it was not read whole, as a large file in a scrub of metadata, and for arbiters and fragments. */
  digest: Nullable(Digest),
  /** The size that clients see, for a fragment and for the first part of a sharded file. */
  fileSize: Type.Optional(Count),
  /** It only points to another subvolume. That differs from a file, but not from a missing name. */
  isLinkFile: Type.Optional(Type.Literal(true)),
  /** As clients see it, in ms since 1970. */
  mtime: Type.Number(),
  /** Of the inode on the brick. Marks for a heal also change it. */
  ctime: Type.Number(),
});
export type ScrubCopy = Static<typeof ScrubCopy>;

/** `name`: some bricks lack it. `gfid`: it names different files. `metadata`: owner, mode or attributes. */
export const aspects = ['name', 'gfid', 'size', 'version', 'content', 'metadata'] as const;
export type Aspect = (typeof aspects)[number];

export const Difference = Type.Object({
  path: PathText,
  /** For `/.shard/GFID.N`: the path of its file, if this subvolume has it. */
  shardOf: Type.Optional(PathText),
  /** For a directory that some bricks lack: what else they lack below it. These names are not counted as differences. */
  below: Type.Optional(Type.Object({ names: Count, bytes: Count })),
  aspects: Type.Array(OneOf(aspects), { minItems: 1, maxItems: aspects.length }),
  /** In the order of the subvolume. Null where the name is missing. */
  copies: Type.Array(Nullable(ScrubCopy), { maxItems: mostBricksInSet }),
  /** The positions in `copies` that disagree with a majority, or with enough fragments. Empty if none can be named. */
  outliers: Type.Array(Count, { maxItems: mostBricksInSet }),
});
export type Difference = Static<typeof Difference>;

const Unjudged = Type.Object({
  count: Count,
  /** Of a long path, only the end. */
  examples: Type.Array(Type.String({ maxLength: 512 }), { maxItems: 5 }),
});

export const ScrubResult = Type.Object({
  round: Type.Integer({ minimum: 1 }),
  /** How many names were compared, and how many bytes of one brick. */
  names: Count,
  bytes: Count,
  /** Names that need another round. While there are any, the following fields are empty. */
  suspects: Count,
  differing: Count,
  /** The first of them. Those with outliers come first, and a directory before its content. */
  differences: Type.Array(Difference, { maxItems: mostDifferences }),
  /** Not known to be equal: changed between all looks, marked for a heal, or not readable on a brick. */
  busy: Unjudged,
  healing: Unjudged,
  unreadable: Unjudged,
  /** How many of these an earlier result of this scrub has reported as differences, also under other names. Absent if none. */
  unconfirmed: Type.Optional(Count),
  /** The file on this server with all paths, which exists if there are any. */
  report: AbsolutePath,
});
export type ScrubResult = Static<typeof ScrubResult>;

export const ScrubProgress = Type.Object({
  entries: Count,
  bytes: Count,
  /** Estimates for the first round, which takes nearly all of the time. */
  percent: Type.Integer({ minimum: 0, maximum: 100 }),
  leftMs: Nullable(Count),
});
export type ScrubProgress = Static<typeof ScrubProgress>;

/** The part of one brick, from its first `list` until `close`. */
export const BrickScrub = Type.Object({
  id: ScrubId,
  volume: VolumeName,
  volumeId: VolumeId,
  path: AbsolutePath,
  key: ListKey,
  /** The round of its newest complete list, or 0. */
  listed: Count,
  running: Nullable(OneOf(['list', 'compare', 'close'])),
  /** The rate that the running task was ordered with, and keeps. Null for no limit. */
  bytesPerSecond: Type.Optional(Nullable(Type.Integer({ minimum: 1 }))),
  progress: Nullable(ScrubProgress),
  /** Why the last task has failed. Another order tries it again. */
  problem: Nullable(Type.String({ maxLength: 512 })),
  /** Only on the first brick of the subvolume. */
  result: Nullable(ScrubResult),
});
export type BrickScrub = Static<typeof BrickScrub>;
