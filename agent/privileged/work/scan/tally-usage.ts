// Adds up the entries of a walk. PURE. The walk finishes a directory before it enters the next one, so only the largest directories and the
// current ones need to be remembered.
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import {
  largestFirst,
  maxUsagePathChars,
  mostOwners,
  mostUsageRows,
  type UsageRow,
  type UsageTally,
  usageLevels,
} from '../../../../shared/model/report/brick-usage.ts';
import { shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import { attribute, hasMoveBits, shardedBytesOf } from '../../brick/attributes.ts';
import { type Attributes, isDirectory, isFile, type Status } from '../../brick/entry.ts';
import type { VolumeShape } from '../../gluster/read-store.ts';

export interface TallyRules extends VolumeShape {
  /** The length of each list. */
  readonly rows: number;
}

export interface Counted {
  /** For people; relative to the brick. */
  readonly path: string;
  readonly isHandle: boolean;
  readonly entry: {
    readonly status: Pick<Status, 'mode' | 'uid' | 'links' | 'size' | 'usedBytes'>;
    readonly attributes: Attributes;
  };
}

export const countedAttributes = [attribute.linkTo, attribute.shardSize];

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

const blockBytes = 512;
/** The lists are cut back after this many entries. */
const batchLength = 256;

export interface Tally {
  /** Takes the next entry in the order of the walk. */
  add(counted: Counted): void;
  /** Only at the end of the brick are the largest owners known. */
  sum(isEnd?: boolean): UsageTally;
}

export function createTally(before: UsageTally, rules: TallyRules): Tally {
  const tally = structuredClone(before);
  const byPath = (rows: readonly UsageRow[]) => new Map(rows.map((row) => [row.path, row]));
  let directories = byPath(tally.directories);
  const owners = byPath(tally.owners ?? []);
  let [added, current] = [0, ''];
  /** The directory that was last entered. It is listed with its first entry. */
  let entered: UsageRow | undefined;

  function cutLists(): void {
    if (added === 0) return;
    tally.directories = keepLargest([...directories.values()], current, rules.rows);
    tally.hasMoreDirectories ||= tally.directories.length < directories.size;
    tally.largestFiles = largestFirst(tally.largestFiles).slice(0, rules.rows);
    [added, directories] = [0, byPath(tally.directories)];
  }

  function addRow({ path, entry }: Counted, row: UsageRow): void {
    const share = isDirectory(entry) ? row.bytes : row.bytes / Math.max(1, entry.status.links - 1);
    tally.namedBytes += share;
    tally.files += row.files;
    if (isFile(entry)) tally.largestFiles.push(row);
    const uid = String(entry.status.uid);
    const owned = owners.get(uid) ?? (owners.size < mostOwners ? { bytes: 0, files: 0 } : null);
    if (owned === null) tally.hasMoreOwners = true;
    else owners.set(uid, { path: uid, bytes: owned.bytes + share, files: owned.files + row.files });
    for (const parent of listedParents(path)) {
      const { bytes = 0, files = 0 } = directories.get(parent) ?? (entered?.path === parent ? entered : {});
      directories.set(parent, { path: parent, bytes: bytes + share, files: files + row.files });
    }
    if (isDirectory(entry)) entered = row;
  }

  return {
    sum(isEnd = false) {
      cutLists();
      const kept = largestFirst([...owners.values()]).slice(0, isEnd ? rules.rows : mostOwners);
      return { ...tally, owners: kept, ...(kept.length < owners.size && { hasMoreOwners: true }) };
    },
    add(counted) {
      addBlocks(tally, counted, rules);
      const row = rowOf(counted, rules);
      if (row !== null) addRow(counted, row);
      [added, current] = [added + 1, counted.path];
      if (added === batchLength) cutLists();
    },
  };
}

/** Each file has exactly one handle, whatever its names are. That of a directory is a symbolic link. */
function addBlocks(tally: UsageTally, { isHandle, entry }: Counted, { dataBricks }: TallyRules): void {
  if (!isHandle && !isDirectory(entry)) return;
  const { usedBytes, links } = entry.status;
  tally.diskBytes += usedBytes;
  if (!isFile(entry)) return;
  if (links > 1) tally.linkedBytes += shownBytesOf(entry) * dataBricks;
  else tally.orphans = { count: tally.orphans.count + 1, bytes: tally.orphans.bytes + usedBytes };
}

/** The entry as a client sees it; null if it sees none. Shards count for their file. */
function rowOf(counted: Counted, { dataBricks, subvolumes }: TallyRules): UsageRow | null {
  const { entry } = counted;
  if (counted.isHandle || isWithin(counted.path, shardDirectory)) return null;
  if (attribute.linkTo in entry.attributes && !hasMoveBits(entry)) return null;
  const path = counted.path.slice(0, maxUsagePathChars);
  if (isDirectory(entry) && subvolumes > 1)
    return { path, bytes: distributedDirectoryBytes / subvolumes, files: 0 };
  return {
    path,
    bytes: shardedBytesOf(entry) ?? shownBytesOf(entry) * dataBricks,
    files: isDirectory(entry) ? 0 : 1,
  };
}

/** GlusterFS shows clients no blocks beyond the end of a file. */
function shownBytesOf({ status: { size, usedBytes } }: Counted['entry']): number {
  return Math.min(usedBytes, Math.ceil(size / blockBytes) * blockBytes);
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
