// The reader's tasks that read the directories of a volume from its brick on this server. Each has a handle `.glusterfs/AB/CD/GFID`. Unlike a
// walk of the tree, a list of those misses no directory that a client renames, and can be split into slices of equal size.
import { closeSync } from 'node:fs';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { delay } from '../../../../shared/runtime/delay.ts';
import { attribute, layoutShareIn, timesIn } from '../../brick/attributes.ts';
import { type Entry, isDirectory, pathOf, type Status } from '../../brick/entry.ts';
import { asUuid, handleStore, prefixDirectories, rootGfid } from '../../brick/handles.ts';
import { isBookkeeping } from '../../brick/own-entries.ts';
import { attributeOf, forListing, listSome, openAt, statusAt } from '../../brick/system-calls.ts';
import { openTree, requireBrick, type Tree } from '../../brick/tree.ts';
import type { Family, ListedDirectory, OwnBrick, Permissions, Slice } from './directory.ts';

const wanted = { attributes: [attribute.times, attribute.layout, attribute.layoutMark] };
/** The gfids of the root and of GlusterFS's own directories, and the targets of handles in the latter. */
const ownGfid = /^(00000000|be318638-e8a0)-/;
const ownTarget = /^\.\.\/\.\.\/be\/31\/be318638-e8a0-|-000000000001\/\.glusterfs-anonymous-inode-/;
const directoryTarget = /^\.\.\/\.\.\/..\/..\//;
const renameMs = 20;
/** Each needs a lookup first, so a directory with more would hold up the others. */
const mostChildren = 1_000;
/** All families together. */
const mostMembers = 1_800;

/** The first of the paths that is a brick of the volume on this server. */
export function openOwnBrick({ volumeId, paths }: OwnBrick): Tree {
  for (const path of paths) {
    try {
      return openTree(path, volumeId);
    } catch {
      // It belongs to another server, or its disk has failed.
    }
  }
  throw new MortarError('command-failed', 'this server has none of its bricks');
}

/** The number of entries whose gfid has one certain first byte. The root is below 00, which would distort the sample. */
export function sampleEntries(brick: OwnBrick): number {
  const tree = openOwnBrick(brick);
  let count = 0;
  for (const second of tree.names('.glusterfs/01'))
    for (const _ of tree.names(`.glusterfs/01/${second}`)) count += 1;
  return count;
}

/** The share of the brick in the layout of the root; null without a layout. */
export function readRootShare(brick: OwnBrick): number | null {
  return openOwnBrick(brick).at('.', wanted, ({ attributes }) => layoutShareIn(attributes));
}

/** Throws unless all were read. `hasTimes` says whether GlusterFS keeps times of its own. */
export async function listDirectories({
  from,
  to,
  since = 0,
  hasTimes,
  ...brick
}: OwnBrick & Slice & { hasTimes: boolean }): Promise<ListedDirectory[]> {
  const tree = openOwnBrick(brick);
  // The times of files come from a coarser clock.
  const oldestMs = since - (since % 1_000) - 1_000;
  const isOld = ({ parent, status }: Entry): boolean =>
    parent?.name !== handleStore && status.mtimeMs <= oldestMs;
  const gfids: string[] = [];
  for (const top of prefixDirectories.slice(from, to))
    for (const entry of tree.walk({ top, skips: isOld }))
      if (isHandleOfDirectory(entry)) gfids.push(entry.name);
  const read = (gfid: string) => readDirectory(tree, gfid, hasTimes);
  // The rename of a parent hides a directory for a moment, and does not make it new.
  const first = gfids.map(read);
  if (first.includes(null)) await delay(renameMs);
  const directories = gfids.flatMap((gfid, at) => first[at] ?? read(gfid) ?? []);
  // After an unmount, all further directories seem to be deleted.
  requireBrick(tree.root, brick.volumeId);
  return directories;
}

/** The handle of a client's symbolic link is a hard link to it. */
function isHandleOfDirectory({ name, target, status }: Entry): boolean {
  if (target === null || status.links > 1) return false;
  return directoryTarget.test(target) && !ownTarget.test(target) && !ownGfid.test(name);
}

function readDirectory(tree: Tree, gfid: string, hasTimes: boolean): ListedDirectory | null {
  return tree.at({ gfid }, wanted, ({ attributes, parent }, file) => {
    if (parent === null) return null;
    // The times are read before and after the status, to notice a change in between.
    const status = statusAt(file, '');
    const isSteady = hasTimes && attributeOf(file, attribute.times) === attributes[attribute.times];
    const times = isSteady ? timesIn(attributes) : null;
    return {
      gfid,
      ...permissionsIn(status),
      ctime: times?.ctime ?? null,
      mtime: times?.mtime ?? null,
      parent: permissionsIn(parent.status),
      isMarked: attribute.layoutMark in attributes,
      changedAt: Math.floor(status.mtimeMs / 1_000),
      share: layoutShareIn(attributes) ?? 1,
    };
  });
}

function permissionsIn({ uid, gid, mode }: Status): Permissions {
  return { uid, gid, mode: mode & 0o7777 };
}

/** The families of the root and of `gfids`, the busiest first. Leaves out those that are too large or incomplete. */
export function listFamilies({ gfids, ...brick }: OwnBrick & { gfids: readonly string[] }): Family[] {
  const tree = openOwnBrick(brick);
  const found = [asUuid(rootGfid), ...gfids].flatMap(
    (gfid) =>
      tree.at({ gfid }, {}, (entry, file) => ({ gfid, entry, children: childrenOf(tree, entry, file) })) ??
      [],
  );
  const families: Family[] = [];
  let room = mostMembers;
  for (const { gfid, children } of found.sort((a, b) => b.entry.status.mtimeMs - a.entry.status.mtimeMs)) {
    if (children === null || children.length >= room) continue;
    room -= children.length + 1;
    families.push([gfid, ...children]);
  }
  return families;
}

/** The gfids of the subdirectories, or null if one has none or if they are too many. It reads no inodes of files. */
function childrenOf(tree: Tree, entry: Entry, file: number): string[] | null {
  if (!isDirectory(entry)) return null;
  const prefix = entry.parent === null ? '' : `${pathOf(entry)}/`;
  const children: string[] = [];
  const directory = openAt(file, '.', forListing);
  try {
    for (let some = listSome(directory, 32_768); some.length > 0; some = listSome(directory, 32_768))
      for (const { name, mayBeDirectory } of some) {
        if (!mayBeDirectory || name === '.' || name === '..' || (prefix === '' && isBookkeeping(name)))
          continue;
        const child = tree.at(prefix + name, { gfid: true }, (found) => found);
        if (child === null || !isDirectory(child)) continue;
        if (child.gfid === null || children.push(asUuid(child.gfid)) > mostChildren) return null;
      }
    return children;
  } finally {
    closeSync(directory);
  }
}
