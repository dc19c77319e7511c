// Detects whether an entry of a brick was written directly, bypassing Gluster, or left by an interrupted move. PURE. A single sign is only a
// suspicion, because entries that Gluster is creating, healing or moving look the same for a moment.
import { tamperKinds } from '../../../shared/model/report/damaged-files.ts';

export const signs = [...tamperKinds, 'half-moved'] as const;
export type Sign = (typeof signs)[number];

/**
 * State of the entry in `.glusterfs` for a gfid. For a directory it is a symbolic link that leads to it through its parents. The kernel
 * does not follow it deeper than 40 levels; the state is `unknown` then.
 */
export type LinkState = 'same' | 'other' | 'absent' | 'unknown';

interface Inode {
  /** Relative to the brick's path. */
  readonly path: string;
  readonly type: 'file' | 'directory' | 'other';
  /** Whether it has the setgid and sticky bits, as a file has while it is moved. Users can set them too. */
  readonly hasMoveBits: boolean;
  readonly inode: number;
  readonly links: number;
  /** The part of its size that takes no space on the disk. */
  readonly holeBytes: number;
  /** Its blocks, and the part of them that GlusterFS shows to clients: none beyond the end of the file. */
  readonly diskBytes: number;
  readonly shownBytes: number;
  /** ms since 1970. */
  readonly modifiedAt: number;
}

type Place =
  | { readonly place: 'names'; readonly identity: Identity | null }
  /** An entry of `.glusterfs/xx/yy`. */
  | { readonly place: 'links' };

export type Entry = Inode & Place;
type Judged = Pick<Inode, 'type' | 'hasMoveBits' | 'links' | 'modifiedAt'> & Place;

export interface Identity {
  readonly gfid: string;
  readonly link: LinkState;
  /** Time of the last write according to trusted.glusterfs.mdata, in ms since 1970; null if it is unknown. */
  readonly notedAt: number | null;
  /** Whether it is a DHT link file, or the file is being moved. */
  readonly isPointer: boolean;
  /** The blocks of all its shards, on any subvolume. Missing if it is not sharded. */
  readonly shardedBytes?: number;
}

/** Gluster stores the client's time, and the disk the server's. Clocks in use differ by less than a day, even one set to local time. */
export const mostClockErrorMs = 86_400_000;

/** Returns the sign that `entry` shows, or null. `hasTimes`: whether the volume stores file times (features.ctime). */
export function judgeEntry(entry: Judged, hasTimes: boolean): Sign | null {
  if (entry.place === 'links') return entry.type === 'file' && entry.links === 1 ? 'removed' : null;
  const { identity } = entry;
  if (identity === null) return 'foreign';
  if (identity.link === 'absent') return 'unlinked';
  if (identity.link === 'other') return 'replaced';
  if (entry.type === 'file' && entry.hasMoveBits && identity.isPointer) return 'half-moved';
  return hasTimes && wasChanged(entry, identity) ? 'changed' : null;
}

function wasChanged(entry: Judged, { notedAt, isPointer }: Identity): boolean {
  // A directory's time changes with its content, and a file that is being moved gets its time at the end.
  if (entry.type !== 'file' || isPointer || notedAt === null) return false;
  return Math.abs(entry.modifiedAt - notedAt) > mostClockErrorMs;
}
