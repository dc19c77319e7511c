// Deletes listed waste from a brick. Each entry is judged again right before: by its names on all bricks, by who has it open, and by its
// inode. Nothing is saved, because the purpose is to free the space.
import { rmdir, unlink } from 'node:fs/promises';
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import { gfidLink } from '../../brick/entries/gfid-paths.ts';
import { isSameInode, type OpenEntry, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { findOpen, isAmong } from './find-in-use.ts';
import { type WasteWork, withoutNamed } from './find-named.ts';
import { findEmptyDirectories } from './find-remains.ts';
import { type Identified, pathOfLost } from './identify-remains.ts';

/** Returns the entries that were deleted. `spared` are the files that other servers use. Deletes nothing unless all bricks respond. */
export async function deleteWaste(
  entries: readonly Identified[],
  spared: readonly string[],
  work: WasteWork,
): Promise<Identified[]> {
  const nameless = await withoutNamed(entries, work);
  const used = new Set([...spared, ...(await findOpen(nameless, work))]);
  const deleted: Identified[] = [];
  for (const entry of nameless.filter((each) => !isAmong(each, used)))
    if (await withEntry(work.root, entry.path, (found) => deleteEntry(entry, found))) deleted.push(entry);
  return deleted;
}

async function deleteEntry({ kind, gfid, inode, bytes }: Identified, found: OpenEntry): Promise<boolean> {
  const { root, path, stats } = found;
  // What has grown since the count is in use.
  if (stats.ino !== inode || stats.blocks * 512n > bytes) return false;
  if (stats.isDirectory()) return kind === 'landfill' && removeIfEmpty(found);
  if (kind === 'links' && (await pathOfLost(root, gfid ?? '')) === null) return false;
  if (stats.nlink === 2n && gfid !== null && gfidLink(gfid) !== path) {
    // The link goes first, so that an interrupted step finds the rest by its path.
    const isOwn = await withEntry(root, gfidLink(gfid), async (link) => {
      if (isSameInode(link.stats, stats)) await unlink(placeOf(link));
      return isSameInode(link.stats, stats);
    });
    if (!isOwn) return false;
  } else if (stats.nlink !== 1n) return false;
  await unlink(placeOf(found));
  return true;
}

/** Returns their number. The kernel refuses a directory that has an entry by then, and GlusterFS creates those that it needs. */
export async function removeEmptyDirectories({ root, runCommand }: WasteWork): Promise<number> {
  let count = 0;
  for (const { path } of await findEmptyDirectories(root, runCommand))
    if (await withEntry(root, path, removeIfEmpty)) count += 1;
  return count;
}

async function removeIfEmpty(directory: OpenEntry): Promise<boolean> {
  try {
    await rmdir(placeOf(directory));
    return true;
  } catch (error) {
    if (['ENOTEMPTY', 'ENOENT'].includes(systemCodeOf(error) ?? '')) return false;
    throw error;
  }
}
