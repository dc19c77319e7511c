// Deletes a saved copy from a brick. If its handle or another of its names stayed, a heal would link to the bad content again. The given
// name is deleted last, so a step that was killed finds the rest.
import { lstat, rmdir, stat, unlink } from 'node:fs/promises';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { syncPath } from '../../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { gfidIn } from '../../../brick/attributes.ts';
import {
  forEachChild,
  isSameInode,
  type OpenEntry,
  placeOf,
  withEntry,
} from '../../../brick/entries/open-entry.ts';
import { changedMeanwhile, contentVersion, type SavedCopy } from '../../../brick/entries/save-copy.ts';
import { gfidLink } from '../../../brick/handles.ts';
import { asCopy, type Copy, isHandledAt, pathsTo, recordedPaths } from './copy.ts';

/**
 * Throws MortarError('order-refused') if `copy` cannot be deleted, and otherwise returns the function that does it. That deletes nothing
 * but what was saved. Files below a directory keep the names that they have elsewhere.
 */
export async function prepareRemoval(
  copy: Copy,
  names: 'all' | 'one',
): Promise<(saved: SavedCopy) => Promise<void>> {
  const isDirectory = copy.stats.isDirectory();
  if (isDirectory && /^\.(glusterfs(\/.*)?)?$/.test(copy.path))
    throw new MortarError('order-refused', `the brick ${copy.root} needs its directory "${copy.path}"`);
  if (isDirectory || names === 'one') return (saved) => removeTree(copy, saved);
  const others = await otherNames(copy);
  return async (saved) => {
    // Until the last name is gone, a lookup can create the others again.
    for (const path of [...others, copy.path, ...others]) await unlinkIfSame(path, copy, saved);
    if ((await stat(copy.pinned)).nlink > 0) throw changedMeanwhile(copy);
  };
}

async function otherNames(file: Copy): Promise<string[]> {
  const gfid = gfidIn(file.attributes);
  const noted = [...recordedPaths(file), ...(gfid === null ? [] : [gfidLink(gfid)])];
  const names = (await pathsTo(file, noted)).filter((path) => path !== file.path);
  if (names.length + 1 >= file.stats.nlink) return names;
  throw new MortarError(
    'order-refused',
    `${file.path} has hard links that GlusterFS has not recorded (inode ${file.stats.ino} in ${file.root})`,
  );
}

async function removeTree(entry: OpenEntry, saved: SavedCopy): Promise<void> {
  if (!saved.versions.has(contentVersion(entry.stats))) throw changedMeanwhile(entry);
  const gfid = gfidIn(asCopy(entry).attributes);
  if (!entry.stats.isDirectory()) {
    const link = gfid !== null && entry.stats.nlink <= 2n ? [gfidLink(gfid)] : [];
    for (const path of [...link, entry.path, ...link]) await unlinkIfSame(path, entry, saved);
    return;
  }
  await forEachChild(entry, (child) => removeTree(child, saved));
  if (gfid !== null && isHandledAt(entry, gfid))
    await withEntry(entry.root, gfidLink(gfid), (link) => removeDurably(link, unlink));
  await removeDurably(entry, rmdir);
}

async function unlinkIfSame(path: string, file: OpenEntry, { versions }: SavedCopy): Promise<void> {
  await withEntry(file.root, path, async (name) => {
    if (!isSameInode(name.stats, file.stats)) return;
    if (!versions.has(contentVersion(name.stats))) throw changedMeanwhile(name);
    await removeDurably(name, unlink);
  });
}

/** Linux cannot delete by descriptor, so the name is compared right before. */
async function removeDurably(entry: OpenEntry, remove: (path: Buffer) => Promise<void>): Promise<void> {
  if (!isSameInode(await lstat(placeOf(entry), { bigint: true }), entry.stats)) throw changedMeanwhile(entry);
  await remove(placeOf(entry));
  await syncPath(systemFilesystem, entry.parent);
}
