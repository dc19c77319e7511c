// What takes the space of a brick and of its disk, as the last walk found it. Only the current state is kept.

import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeId } from '../names.ts';
import { inPlace, Nullable } from '../schema.ts';

/** The length of each list: of files, and of the directories of one level. */
export const mostUsageRows = 16;
/** Shares are in the second level. */
export const usageLevels = 2;
export const maxUsagePathChars = 1_024;

const Bytes = Type.Integer({ minimum: 0 });
const Count = Type.Integer({ minimum: 0 });
const Path = Type.String({ maxLength: maxUsagePathChars });

/** `bytes` is what `du` on a client counts for this subvolume. It has fractions, because hard links divide a file among their names. */
export const UsageRow = Type.Object({ path: Path, bytes: Type.Number({ minimum: 0 }), files: Count });
export type UsageRow = Static<typeof UsageRow>;

/** The number of owners that a walk tells apart. A report has only the largest. */
export const mostOwners = 2_048;

export const UsageTally = Type.Object({
  /** The sum of all names, and that of all gfid links. Only the second includes files that the walk cannot reach by name. */
  namedBytes: Type.Number({ minimum: 0 }),
  linkedBytes: Type.Number({ minimum: 0 }),
  files: Count,
  /** The blocks of the brick on its own disk. */
  diskBytes: Bytes,
  /** Files that have only their gfid link, and their blocks. */
  orphans: Type.Object({ count: Count, bytes: Bytes }),
  /** During a walk, each level also has the directory that is being read. */
  directories: Type.Array(UsageRow, { maxItems: usageLevels * (mostUsageRows + 1), ...inPlace }),
  hasMoreDirectories: Type.Boolean(),
  largestFiles: Type.Array(UsageRow, { maxItems: mostUsageRows }),
  /** The `path` of a row is a user ID. Missing in older scans. */
  owners: Type.Optional(Type.Array(UsageRow, { maxItems: mostOwners, ...inPlace })),
  hasMoreOwners: Type.Optional(Type.Boolean()),
});
export type UsageTally = Static<typeof UsageTally>;

export const BrickUsage = Type.Object({
  ...UsageTally.properties,
  /** The used space of the whole filesystem at the start or the end of the walk, whichever is less. */
  filesystemBytes: Bytes,
});
export type BrickUsage = Static<typeof BrickUsage>;

/** An operator's request to count bricks now. `askedAt` is by the coordinator's clock. */
export const UsageInquiry = Type.Object({
  askedAt: Count,
  volumeId: VolumeId,
  paths: Type.Array(AbsolutePath, { maxItems: 4_096 }),
});
export type UsageInquiry = Static<typeof UsageInquiry>;

/** A brick's answer to the newest request. */
export const UsageRefresh = Type.Object({
  askedAt: Count,
  isRunning: Type.Boolean(),
  problem: Type.Optional(Type.String({ maxLength: 512 })),
  /** The last count and its start, by the server's clock. Missing if the walk has a newer one. */
  last: Type.Optional(Type.Object({ from: Count, usage: BrickUsage })),
});
export type UsageRefresh = Static<typeof UsageRefresh>;

/** A directory that was a brick, and still has its files. */
export const Leftover = Type.Object({
  path: Path,
  volumeId: Nullable(Type.String({ maxLength: 64 })),
  bytes: Bytes,
});
export type Leftover = Static<typeof Leftover>;

export function largestFirst<T extends { readonly bytes: number }>(rows: readonly T[]): T[] {
  return rows.toSorted((a, b) => b.bytes - a.bytes);
}
