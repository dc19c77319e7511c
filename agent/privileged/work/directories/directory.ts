// Tells the damage of an add-brick to a directory from a client's change. PURE. GlusterFS creates each directory on the new bricks at its first
// lookup, and then sets its owner and mode. A second lookup in between writes wrong values to all bricks: root:root and mode 000 if the
// directory has no mark, and otherwise the mode of the unfinished copy, and its owner and group if their numbers are higher.

export interface Permissions {
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

/** What is recorded of a directory. */
export interface Recorded extends Permissions {
  readonly gfid: string;
  /** The ctime that GlusterFS keeps, which clients change and the damage does not. Null if unknown. */
  readonly ctime: string | null;
}

export interface Directory extends Recorded {
  /** In the form of `ctime`. They are equal if the last change was one of its entries. */
  readonly mtime: string | null;
  /** Whether this brick has trusted.glusterfs.dht.mds, which says that its subvolume has the true owner and mode. */
  readonly isMarked: boolean;
  readonly parent: Permissions;
}

export interface ListedDirectory extends Directory {
  /** When an entry was last created, renamed or deleted on this brick, seconds since 1970. */
  readonly changedAt: number;
  /** The part of all names that its layout assigns to this brick, from 0 to 1. Without a layout, it has all. */
  readonly share: number;
}

/** One whose entries have changed last. It probably gets the next files, so its layout is fixed first. */
export type BusyDirectory = Pick<ListedDirectory, 'gfid' | 'changedAt'>;
export type Family = readonly [parent: string, ...children: string[]];

/** How a task finds the brick of this server. */
export interface OwnBrick {
  readonly volumeId: string;
  /** Those of all servers, oldest subvolume first. */
  readonly paths: readonly string[];
}

/** The gfids whose first byte is in [from, to). */
export interface Slice {
  readonly from: number;
  readonly to: number;
  /** Only the directories that were created or renamed after this time, ms since 1970. */
  readonly since?: number;
}

export const allGfids: Slice = { from: 0, to: 256 };
export const mostBusy = 200;

const setgid = 0o2000;
const withoutSetIds = 0o1777;

export function slicesOf(width: number): Slice[] {
  return Array.from({ length: Math.ceil(allGfids.to / width) }, (_, at) => ({
    from: at * width,
    to: Math.min(allGfids.to, (at + 1) * width),
  }));
}

export function busiestOf(directories: readonly BusyDirectory[]): BusyDirectory[] {
  return [...new Map(directories.map(({ gfid, changedAt }) => [gfid, { gfid, changedAt }])).values()]
    .sort((a, b) => b.changedAt - a.changedAt)
    .slice(0, mostBusy);
}

/**
 * Updates `record`, which is by gfid, with new directories and with the changes of clients. Returns the recorded state of the damaged
 * directories. One that is first seen after its reset stays unrecorded.
 */
export function compare(record: Map<string, Recorded>, directories: readonly Directory[]): Recorded[] {
  const damaged: Recorded[] = [];
  for (const now of directories) {
    const before = record.get(now.gfid);
    if (before !== undefined && isDamaged(before, now)) damaged.push(before);
    else if (before !== undefined || !isReset(now)) record.set(now.gfid, now);
  }
  return damaged;
}

function isDamaged(before: Recorded, now: Directory): boolean {
  if (before.uid === now.uid && before.gid === now.gid && before.mode === now.mode) return false;
  if (isReset(now) && (before.uid !== 0 || before.gid !== 0)) return true;
  const hasTimes = before.ctime !== null && now.ctime !== null;
  if (hasTimes && before.ctime === now.ctime) return now.mode === 0 || isPossibleDamage(before, now);
  if (hasTimes && now.ctime !== now.mtime) return false;
  return isReset(now) || isTypicalDamage(before, now);
}

function isReset({ uid, gid, mode }: Permissions): boolean {
  return uid === 0 && gid === 0 && mode === 0;
}

/** An unchanged ctime alone proves nothing: neither setfacl nor a client whose clock is behind changes it. */
function isPossibleDamage(before: Permissions, now: Permissions): boolean {
  return now.uid >= before.uid && now.gid >= before.gid && ((now.mode ^ before.mode) & withoutSetIds) === 0;
}

function isTypicalDamage(before: Permissions, now: Directory): boolean {
  const copy = unfinishedCopy(before, now.parent);
  return now.uid === copy.uid && now.gid === copy.gid && (now.mode === copy.mode || now.mode === before.mode);
}

function unfinishedCopy({ uid, gid, mode }: Permissions, parent: Permissions): Permissions {
  const inherited = parent.mode & setgid;
  return {
    uid,
    gid: inherited === 0 ? gid : Math.max(gid, parent.gid),
    mode: (mode & withoutSetIds) | inherited,
  };
}
