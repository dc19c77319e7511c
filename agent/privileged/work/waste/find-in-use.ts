// For the reader's tasks: tells which files have a name on this brick, or are in use although a lookup here shows none. A file without a
// name cannot be opened again, so that answer stays valid for all that had no name before.
import { closeSync, openSync, realpathSync } from 'node:fs';
import { shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import { mostSpared } from '../../../../shared/model/report/waste.ts';
import { attribute, gfidIn } from '../../brick/attributes.ts';
import { type Entry, isFile } from '../../brick/entry.ts';
import { gfidLink, handleStore } from '../../brick/handles.ts';
import { readAttributes, withPinned } from '../../brick/read-entry.ts';
import { pathOnly, statusAt, unlessGone } from '../../brick/system-calls.ts';
import { openTree, requireBrick, type Tree } from '../../brick/tree.ts';
import { listFileLinks, listProcessesNamed, readFileLink } from '../../host/open-files.ts';
import { findOpenInodes } from './open-inodes.ts';
import { filesWithInodes, type Remains, type WasteBrick } from './waste-list.ts';

export interface SparedQuery extends WasteBrick {
  readonly remains: readonly Remains[];
  /** Whether the names of the brick can be searched in the time of an order. */
  readonly isSmall: boolean;
}

/** The task that finds the files which no brick may delete, although their gfid leads to no name here. It may stop after `mostSpared`. */
export async function findSpared(query: SparedQuery): Promise<string[]> {
  const tree = openTree(query.brick, query.volumeId);
  const open = await findOpen(query.remains, query);
  // No other copy of a shard would remain, so their brick is searched at any size. Shards outlast their option.
  const hasShards = tree.at(shardDirectory, {}, () => true);
  const unlinked = query.isSmall || hasShards ? findUnlinked(tree) : [];
  // If the disk was unmounted meanwhile, it seems to have nothing.
  requireBrick(query.brick, query.volumeId);
  return [...new Set([...open, ...unlinked])];
}

export function hasName(tree: Tree, gfid: string): boolean {
  return tree.at(gfidLink(gfid), {}, ({ status }) => status.links > 1) ?? false;
}

/** The path of a directory that is gone; null if it exists, or if the missing handle of a parent hides that. */
export function pathOfLost(tree: Tree, gfid: string): string | null {
  const path = tree.pathOfDirectory(gfid);
  return path === null || tree.at(path, {}, () => true) ? null : path;
}

/** The gfids of the open files: of all that have no name on this brick, and of those to which `remains` belong. */
export async function findOpen(remains: readonly Remains[], where: WasteBrick): Promise<string[]> {
  const listed = Map.groupBy(remains, ({ inode }) => inode);
  const gfids: string[] = [];
  for (const file of openInBricks(where)) {
    const status = statusAt(file, '');
    const known = listed.get(status.inode);
    if (known !== undefined) gfids.push(...known.flatMap(({ files }) => files));
    else if (isFile({ status }) && status.links <= 1) gfids.push(...gfidsOf(file));
  }
  return gfids.concat(filesWithInodes(remains, await findOpenInodes(where.procDirectory)));
}

/** Yields a descriptor for each entry of the brick that a brick process has open. */
function* openInBricks({ brick, procDirectory }: WasteBrick): Generator<number> {
  const root = `${realpathSync(brick)}/`;
  for (const pid of listProcessesNamed(procDirectory, 'glusterfsd'))
    for (const link of listFileLinks(procDirectory, pid)) {
      // The disk of another brick may hang.
      const file = readFileLink(link)?.startsWith(root) ? unlessGone(() => openSync(link, pathOnly)) : null;
      if (file === null) continue;
      try {
        yield file;
      } finally {
        closeSync(file);
      }
    }
}

/** The gfids of the files that have a name but no handle, as after a restore without `.glusterfs`. No lookup by gfid finds their names. */
function findUnlinked(tree: Tree): string[] {
  const skips = ({ parent, name }: Entry): boolean =>
    parent?.parent === null && (name === handleStore || name === shardDirectory);
  const gfids = new Set<string>();
  for (const entry of tree.walk({ withBookkeeping: true, skips })) {
    if (!isFile(entry) || entry.status.links !== 1) continue;
    for (const gfid of withPinned(entry, gfidsOf) ?? []) gfids.add(gfid);
    if (gfids.size > mostSpared) break;
  }
  return [...gfids];
}

/** One or none. */
function gfidsOf(file: number): string[] {
  const gfid = gfidIn(readAttributes(file, { attributes: [attribute.gfid] }));
  return gfid === null ? [] : [gfid];
}
