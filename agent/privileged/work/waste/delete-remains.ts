// The tasks that delete waste from a brick. Each entry is judged again right before: by the names on this brick, by who has it open, and by
// its inode. Nothing is saved, because the purpose is to free the space.
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import type { WasteAmount } from '../../../../shared/model/report/waste.ts';
import { type Entry, isDirectory } from '../../brick/entry.ts';
import { gfidLink, prefixDirectories } from '../../brick/handles.ts';
import { unlinkAt } from '../../brick/system-calls.ts';
import { namesIn, openTree, type Tree } from '../../brick/tree.ts';
import { findOpen, hasName, pathOfLost } from './find-in-use.ts';
import { amountOf, isAmong, ownersOf, type Remains, type WasteBrick } from './waste-list.ts';

export interface Deletion extends WasteBrick {
  /** Their files have no name on any other brick. */
  readonly remains: readonly Remains[];
  /** The files that other servers use. */
  readonly spared: readonly string[];
}

/** Returns what was deleted. */
export async function deleteRemains(deletion: Deletion): Promise<WasteAmount> {
  const tree = openTree(deletion.brick, deletion.volumeId);
  const nameless = deletion.remains.filter((each) => !ownersOf(each).some((owner) => hasName(tree, owner)));
  const used = new Set([...deletion.spared, ...(await findOpen(nameless, deletion))]);
  const deleted: Remains[] = [];
  for (const remains of nameless.filter((each) => !isAmong(each, used)))
    if (tree.at(remains.path, {}, (entry) => deleteEntry(tree, remains, entry))) deleted.push(remains);
  return amountOf(deleted);
}

function deleteEntry(tree: Tree, { kind, path, gfid, inode, bytes }: Remains, entry: Entry): boolean {
  const { status, directory, name } = entry;
  // What has grown since the count is in use.
  if (status.inode !== inode || status.usedBytes > bytes) return false;
  if (isDirectory(entry)) return kind === 'landfill' && removeIfEmpty(directory, name);
  if (kind === 'links' && pathOfLost(tree, name) === null) return false;
  const hasHandle = status.links === 2 && gfid !== null && gfidLink(gfid) !== path;
  // The handle goes first, so that an interrupted step finds the rest by its path.
  const isLastName = hasHandle ? deleteHandle(tree, gfid, entry) : status.links === 1;
  if (isLastName) unlinkAt(directory, name, false);
  return isLastName;
}

/** Returns false unless the handle is the second name of `entry`. */
function deleteHandle(tree: Tree, gfid: string, entry: Entry): boolean {
  const isDeleted = tree.at(gfidLink(gfid), {}, ({ status, directory, name }) => {
    const isSame = status.inode === entry.status.inode && status.filesystem === entry.status.filesystem;
    if (isSame) unlinkAt(directory, name, false);
    return isSame;
  });
  return isDeleted === true;
}

/** Returns their number. The kernel refuses a directory that has a handle, and GlusterFS creates those that it needs. */
export function removeEmptyDirectories({ brick, volumeId }: WasteBrick): number {
  const tree = openTree(brick, volumeId);
  let count = 0;
  for (const prefix of prefixDirectories)
    tree.at(prefix, {}, (entry, directory) => {
      for (const name of namesIn(entry, directory))
        if (name.length === 2 && removeIfEmpty(directory, name)) count += 1;
    });
  return count;
}

function removeIfEmpty(parent: number, name: string): boolean {
  try {
    unlinkAt(parent, name, true);
    return true;
  } catch (error) {
    if (['ENOTEMPTY', 'ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return false;
    throw error;
  }
}
