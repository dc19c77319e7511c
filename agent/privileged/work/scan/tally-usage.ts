// Adds up the entries of a walk. PURE. The walk finishes a directory before it enters the next one, so only the largest directories and the
// current ones need to be remembered.
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import {
  largestFirst,
  maxUsagePathChars,
  mostUsageRows,
  type UsageRow,
  type UsageTally,
  usageLevels,
} from '../../../../shared/model/report/brick-usage.ts';
import type { Entry, Identity } from '../../brick/judge-entry.ts';
import type { VolumeShape } from '../../gluster/read-store.ts';

export interface TallyRules extends VolumeShape {
  /** The length of each list. */
  readonly rows: number;
}

export interface Counted
  extends Pick<Entry, 'path' | 'place' | 'type' | 'hasMoveBits' | 'links' | 'diskBytes' | 'shownBytes'> {
  readonly identity?: Pick<Identity, 'isPointer' | 'shardedBytes'> | null;
}

/** For the lists of all bricks together, which are a part of every report. */
const rowsPerServer = 200;

export function rowsPerBrick(bricks: number): number {
  return Math.min(mostUsageRows, Math.floor(rowsPerServer / bricks));
}

export const emptyTally: UsageTally = {
  namedBytes: 0,
  linkedBytes: 0,
  files: 0,
  diskBytes: 0,
  orphans: { count: 0, bytes: 0 },
  directories: [],
  hasMoreDirectories: false,
  largestFiles: [],
};

/** With several subvolumes, clients see this size for every directory. */
const distributedDirectoryBytes = 4_096;

/** `entries` are the next ones in the order of the walk. */
export function addToTally(before: UsageTally, entries: readonly Counted[], rules: TallyRules): UsageTally {
  const tally = structuredClone(before);
  const directories = new Map(tally.directories.map((row) => [row.path, row]));
  for (const entry of entries) {
    addBlocks(tally, entry, rules);
    const row = rowOf(entry, rules);
    if (row === null) continue;
    const share = entry.type === 'directory' ? row.bytes : row.bytes / Math.max(1, entry.links - 1);
    tally.namedBytes += share;
    tally.files += row.files;
    if (entry.type === 'file') tally.largestFiles.push(row);
    for (const path of listedParents(entry.path)) {
      const { bytes = 0, files = 0 } = directories.get(path) ?? {};
      directories.set(path, { path, bytes: bytes + share, files: files + row.files });
    }
  }
  const current = entries.at(-1)?.path;
  if (current === undefined) return before;
  tally.directories = keepLargest([...directories.values()], current, rules.rows);
  tally.hasMoreDirectories ||= tally.directories.length < directories.size;
  tally.largestFiles = largestFirst(tally.largestFiles).slice(0, rules.rows);
  // A path is a part of a program's whole output, which it would keep in memory.
  return structuredClone(tally);
}

/** Each file has exactly one gfid link, whatever its names are. That of a directory is a symbolic link. */
function addBlocks(tally: UsageTally, entry: Counted, { dataBricks }: TallyRules): void {
  if (entry.place === 'names' && entry.type !== 'directory') return;
  tally.diskBytes += entry.diskBytes;
  if (entry.type !== 'file') return;
  if (entry.links > 1) tally.linkedBytes += entry.shownBytes * dataBricks;
  else tally.orphans = { count: tally.orphans.count + 1, bytes: tally.orphans.bytes + entry.diskBytes };
}

/** The entry as a client sees it; null if it sees none. Shards count for their file. */
function rowOf(entry: Counted, { dataBricks, subvolumes }: TallyRules): UsageRow | null {
  if (entry.place === 'links' || isWithin(entry.path, '.shard')) return null;
  const { type, identity, hasMoveBits, shownBytes } = entry;
  if (identity?.isPointer && !hasMoveBits) return null;
  const path = entry.path.slice(0, maxUsagePathChars);
  if (type === 'directory' && subvolumes > 1)
    return { path, bytes: distributedDirectoryBytes / subvolumes, files: 0 };
  return {
    path,
    bytes: identity?.shardedBytes ?? shownBytes * dataBricks,
    files: type === 'directory' ? 0 : 1,
  };
}

function listedParents(path: string): string[] {
  const names = path.split('/', usageLevels + 1).slice(0, -1);
  return names.map((_, at) =>
    names
      .slice(0, at + 1)
      .join('/')
      .slice(0, maxUsagePathChars),
  );
}

function keepLargest(directories: readonly UsageRow[], current: string, rows: number): UsageRow[] {
  const open = listedParents(current);
  const levels = Map.groupBy(largestFirst(directories), ({ path }) => path.split('/').length);
  return [...levels.values()].flatMap((level) =>
    level.filter(({ path }, rank) => rank < rows || open.includes(path)),
  );
}
