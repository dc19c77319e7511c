// The entries at the top of a brick that belong to this brick alone, so that its copies may differ in them. PURE.

import type { Entry } from './entry.ts';
import { handleStore } from './handles.ts';

/** Clients cannot reach these. A heal parks directories in the second. */
const bookkeeping = /^\.glusterfs($|-anonymous-inode-)/;
/**
 * Each brick adds the time of its own clock to the names in the trash, and only some filesystems have lost+found. Clients can keep files
 * in both, so a search that permits a deletion must not skip them.
 */
const visible = ['.trashcan', 'lost+found'];

/** The directories of the bookkeeping that are not handles, relative to the brick. */
export const bookkeepingPaths = {
  indices: '.glusterfs/indices',
  healIndex: '.glusterfs/indices/xattrop',
  dirtyIndex: '.glusterfs/indices/dirty',
  nameIndex: '.glusterfs/indices/entry-changes',
  /** Deleted files that are still open. */
  unlinked: '.glusterfs/unlink',
  /** Deleted directories that GlusterFS has yet to empty. */
  landfill: '.glusterfs/landfill',
  changelogs: '.glusterfs/changelogs',
  /** Files with bit rot. */
  quarantine: '.glusterfs/quarantine',
} as const;

export function isBookkeeping(topName: string): boolean {
  return bookkeeping.test(topName);
}

export function isOwnName(topName: string): boolean {
  return isBookkeeping(topName) || visible.includes(topName);
}

/** Whether `path`, which is relative to the brick, is such an entry or lies in one. */
export function isOwnPath(path: string): boolean {
  return isOwnName(path.split('/', 1).join());
}

/** Options of a walk that finds all that users have stored, also what a heal has parked. */
export const withParkedEntries = {
  withBookkeeping: true,
  skips: ({ parent, name }: Entry): boolean => parent?.parent === null && name === handleStore,
};

/** For `skips` of a walk. */
export function isOwnEntry({ parent, name }: Entry): boolean {
  return parent?.parent === null && isOwnName(name);
}
