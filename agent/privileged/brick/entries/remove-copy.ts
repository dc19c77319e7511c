// Deletes a bad copy from a brick, after saving it. If its link in .glusterfs or another of its names stayed, a heal would link to the bad
// content again. The given name is deleted last, so a step that was killed finds the rest.
import { lstat, rmdir, stat, unlink } from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { syncPath } from '../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { gfidIn, readAttributes } from './entry-attributes.ts';
import { gfidLink, pathOfDirectory, pathsOfFile } from './gfid-paths.ts';
import { expectClosed } from './open-clients.ts';
import { forEachChild, isSameInode, type OpenEntry, placeOf, withEntry } from './open-entry.ts';
import { changedMeanwhile, contentVersion, type SavedCopy, type SaveEdges, saveCopy } from './save-copy.ts';

export interface RemoveEdges extends SaveEdges {
  /** Throws unless the copy that must remain is still there. It runs after the saving, because that can take minutes. */
  expectKept?(saved: SavedCopy): Promise<void>;
}

/** What precedes every loss of content. When it resolves, the copy is saved, closed and not the last. Throws as `saveCopy` does. */
export async function releaseCopy(entry: OpenEntry, folder: string, edges: RemoveEdges): Promise<SavedCopy> {
  const saved = await saveCopy(entry, folder, edges);
  await edges.expectKept?.(saved);
  await expectClosed(entry, edges.runCommand);
  return saved;
}

/** For wrong content: deletes a file with all its names, or a directory as `removeName` does. Throws as `saveCopy` does. */
export async function removeCopy(entry: OpenEntry, folder: string, edges: RemoveEdges): Promise<SavedCopy> {
  if (entry.stats.isDirectory()) return removeName(entry, folder, edges);
  const others = await otherNames(entry, edges);
  const saved = await releaseCopy(entry, folder, edges);
  // Until the last name is gone, a lookup can create the others again.
  for (const path of [...others, entry.path, ...others]) await unlinkIfSame(path, entry, saved);
  if ((await stat(entry.pinned)).nlink > 0) throw changedMeanwhile(entry);
  return saved;
}

/** For a wrong name: deletes it with all that is below it. Files that have other names keep them. Throws as `saveCopy` does. */
export async function removeName(entry: OpenEntry, folder: string, edges: RemoveEdges): Promise<SavedCopy> {
  if (entry.stats.isDirectory() && /^\.(glusterfs(\/.*)?)?$/.test(entry.path))
    throw new MortarError('order-refused', `the brick ${entry.root} needs its directory "${entry.path}"`);
  const saved = await releaseCopy(entry, folder, edges);
  await removeTree(entry, saved, edges);
  return saved;
}

async function otherNames(file: OpenEntry, { runCommand }: SaveEdges): Promise<string[]> {
  const attributes = await readAttributes(file, runCommand);
  const gfid = gfidIn(attributes);
  const noted = [...(await pathsOfFile(file.root, attributes)), ...(gfid === null ? [] : [gfidLink(gfid)])];
  const names: string[] = [];
  for (const path of new Set(noted)) {
    const isSame = await withEntry(file.root, path, async ({ stats }) => isSameInode(stats, file.stats));
    if (isSame && path !== file.path) names.push(path);
  }
  if (names.length + 1 >= file.stats.nlink) return names;
  throw new MortarError(
    'order-refused',
    `${file.path} has hard links that GlusterFS has not recorded (inode ${file.stats.ino} in ${file.root})`,
  );
}

async function removeTree(entry: OpenEntry, saved: SavedCopy, edges: SaveEdges): Promise<void> {
  if (!saved.versions.has(contentVersion(entry.stats))) throw changedMeanwhile(entry);
  const gfid = gfidIn(await readAttributes(entry, edges.runCommand));
  if (!entry.stats.isDirectory()) {
    const link = gfid !== null && entry.stats.nlink <= 2n ? [gfidLink(gfid)] : [];
    for (const path of [...link, entry.path, ...link]) await unlinkIfSame(path, entry, saved);
    return;
  }
  await forEachChild(entry, (child) => removeTree(child, saved, edges));
  if (gfid !== null && (await pathOfDirectory(entry.root, gfid)) === entry.path)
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
