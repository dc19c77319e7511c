// The reader's tasks on a brick that leaves its volume: the search for files that have not moved, and the purge.

import { closeSync, openSync, readFileSync } from 'node:fs';
import { AssertionError, present } from '../../../../shared/lib/assert.ts';
import { describeError, MortarError } from '../../../../shared/lib/errors.ts';
import { attribute, gfidIn, hasLinkMode, hasMoveBits, volumeIdIn } from '../../brick/attributes.ts';
import { type Entry, isDirectory, isFile, pathOf, textOf } from '../../brick/entry.ts';
import { withParkedEntries } from '../../brick/own-entries.ts';
import { pointsElsewhere, readAttributes, withPinned } from '../../brick/read-entry.ts';
import {
  forListing,
  pinnedPath,
  removeAttribute,
  statusAt,
  syncFilesystem,
  unlessGone,
  unlinkAt,
} from '../../brick/system-calls.ts';
import { openTree, requireBrick } from '../../brick/tree.ts';

interface LeavingBrick {
  readonly brick: string;
  readonly volumeId: string;
}

/** Paths are texts of `pathText`. */
export interface LeftFiles {
  /** The first file that is certainly not an old copy. */
  readonly unmoved: string | null;
  /** If there is none: those that may be old copies. An only copy can look the same. */
  readonly doubtful: readonly { readonly path: string; readonly gfid: string }[];
}

/** A killed process leaves at most one old copy per thread. More files than this have another cause. */
const mostOldCopies = 1_000;

export const leavingTasks = { 'find-left': findLeft, 'purge-brick': purge };

/** Empty link files do not count. Throws if any part of the brick cannot be read. */
function findLeft({ brick, volumeId }: LeavingBrick): LeftFiles {
  const doubtful: LeftFiles['doubtful'][number][] = [];
  for (const entry of openTree(brick, volumeId).walk(withParkedEntries)) {
    if (isDirectory(entry) || (entry.status.size === 0 && pointsElsewhere(entry))) continue;
    const path = textOf(pathOf(entry));
    const gfid = gfidIfOldCopy(entry);
    if (gfid === null || doubtful.push({ path, gfid }) > mostOldCopies)
      return { unmoved: path, doubtful: [] };
  }
  // If the disk was unmounted meanwhile, it seems to be empty.
  requireBrick(brick, volumeId);
  return { unmoved: null, doubtful };
}

/**
 * An old copy points to its new subvolume. It has the mode of a link file, or the sticky and setgid bits, which make clients repeat their
 * writes on the new copy. Symbolic links and special files get no mark.
 */
function gfidIfOldCopy(entry: Entry): string | null {
  const wanted = { attributes: [attribute.gfid, attribute.linkTo] };
  const attributes = withPinned(entry, (file) => readAttributes(file, wanted)) ?? {};
  const isMarked = (hasMoveBits(entry) || hasLinkMode(entry)) && attribute.linkTo in attributes;
  return isMarked || !isFile(entry) ? gfidIn(attributes) : null;
}

/** Returns why it has stopped, or null. It works through a descriptor, so a later rename or mount cannot put another directory in its way. */
function purge({ brick, volumeId }: LeavingBrick): string | null {
  const root = openSync(brick, forListing);
  try {
    const tree = openTree(pinnedPath(root));
    const noted = readAttributes(root, { attributes: [attribute.volumeId, attribute.gfid] });
    if (volumeIdIn(noted) !== volumeId) return 'it does not show the ID of the deleted volume';
    const remove = removerWithin(root);
    for (const entry of tree.walk({ withBookkeeping: true, onLeft: remove }))
      if (!isDirectory(entry)) remove(entry);
    for (const name of tree.names('.')) return `${textOf(name)} was created in it meanwhile`;
    syncFilesystem(root);
    if (attribute.gfid in noted) removeAttribute(root, attribute.gfid);
    removeAttribute(root, attribute.volumeId);
    return null;
  } catch (error) {
    if (error instanceof AssertionError) throw error;
    return describeError(error);
  } finally {
    closeSync(root);
  }
}

/** The function throws for an entry that is not on the mount of `root`, or is in a subvolume of its own. */
function removerWithin(root: number): (entry: Entry) => void {
  const home = mountOf(root);
  let checked: Entry | null = null;
  return (entry) => {
    const shown = (): string => textOf(pathOf(entry).slice(0, 200));
    if (entry.parent !== checked && mountOf(entry.directory) !== home)
      throw new MortarError('command-failed', `${shown()} is on another mount or subvolume`);
    checked = entry.parent;
    try {
      unlessGone(() => unlinkAt(entry.directory, entry.name, isDirectory(entry)));
    } catch (error) {
      throw new MortarError('command-failed', `cannot delete ${shown()}: ${describeError(error)}`);
    }
  };
}

/** The device alone would not show a bind mount of the same disk, nor the mount alone a subvolume of btrfs. */
function mountOf(descriptor: number): string {
  const id = /^mnt_id:\t(\d+)$/m.exec(readFileSync(`/proc/self/fdinfo/${descriptor}`, 'utf8'))?.[1];
  return `${present(id, 'the mount of a descriptor')} ${statusAt(descriptor, '').filesystem}`;
}
