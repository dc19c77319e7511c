// The tasks that search the places where GlusterFS keeps entries without a name on this brick. Unlike the scan, they read no attributes of
// ordinary files, and so take minutes instead of days. What they cannot read is left out, and so is never deleted.
import { existsSync, statfsSync } from 'node:fs';
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import { shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import { sumWaste, type WasteAmount } from '../../../../shared/model/report/waste.ts';
import { placeAttributes, placesIn } from '../../brick/attributes.ts';
import { type Entry, isDirectory, isFile, pathOf, textOf } from '../../brick/entry.ts';
import { asUuid, gfidLink, handleOf, isUuid, prefixDirectories } from '../../brick/handles.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import { openTree, type Tree } from '../../brick/tree.ts';
import { findOpen, hasName, pathOfLost } from './find-in-use.ts';
import {
  amountOf,
  isAmong,
  markerDirectory,
  noWaste,
  ownerAt,
  ownersOf,
  type Remains,
  type WasteBrick,
} from './waste-list.ts';

type Found = Pick<Remains, 'kind' | 'path' | 'inode' | 'bytes' | 'isSymlink'>;
type EmptyDirectory = { readonly kind: 'directories'; readonly bytes: number };

export interface FoundRemains {
  /** In the order in which they can be deleted. */
  readonly closed: Remains[];
  readonly open: Remains[];
  readonly directories: WasteAmount;
  /** The number of entries that were examined, and the smaller ones for which the list had no room. */
  readonly examined: number;
  readonly dropped: WasteAmount;
}

const mostOwners = 200_000;
/** Of the inodes or the space of the filesystem. Fewer empty directories are normal, and GlusterFS would only create them again. */
const leastDirectoryShare = 0.01;
const onUnreadable = (): void => {};

/** The gfids of the files that have shards on this brick, but no name. */
export function findShardOwners({ brick, volumeId }: WasteBrick): string[] {
  const tree = openTree(brick, volumeId);
  const owners = new Set<string>();
  for (const { owner } of listShards(tree)) if (owners.size < mostOwners) owners.add(owner);
  return [...owners].filter((owner) => !hasName(tree, owner));
}

/** Lists the `length` largest remains, with the shards of the files `owners`. */
export async function findRemains(
  input: WasteBrick & { readonly owners: readonly string[]; readonly length: number },
): Promise<FoundRemains> {
  const { brick, volumeId, owners, length } = input;
  const tree = openTree(brick, volumeId);
  const largest: Found[] = [];
  let [directories, dropped] = [noWaste, noWaste];
  const trim = (): void => {
    largest.sort((a, b) => b.bytes - a.bytes || compareText(b.path, a.path));
    dropped = sumWaste([dropped, amountOf(largest.splice(length))]);
  };
  for (const found of searchBrick(tree, new Set(owners))) {
    if (found.kind === 'directories') directories = sumWaste([directories, amountOf([found])]);
    else if (largest.push(found) > 2 * length) trim();
  }
  trim();

  const remains = largest
    .flatMap((found) => unlessUnreadable(() => identify(tree, found)) ?? [])
    .sort((a, b) => b.depth - a.depth)
    .map((each) => each.remains);
  const used = new Set(remains.length === 0 ? [] : await findOpen(remains, input));
  const { open = [], closed = [] } = Object.groupBy(remains, (each) =>
    isAmong(each, used) ? 'open' : 'closed',
  );
  return {
    closed: closed.filter((each) => !ownersOf(each).some((owner) => hasName(tree, owner))),
    open,
    directories: isWorthFreeing(directories, brick) ? directories : noWaste,
    examined: largest.length,
    dropped,
  };
}

function isWorthFreeing({ inodes, bytes }: WasteAmount, brick: string): boolean {
  const { files, blocks, bsize } = statfsSync(brick);
  return inodes >= leastDirectoryShare * (files || Infinity) || bytes >= leastDirectoryShare * blocks * bsize;
}

function* searchBrick(tree: Tree, owners: ReadonlySet<string>): Generator<Found | EmptyDirectory> {
  for (const entry of entriesBelow(tree, bookkeepingPaths.unlinked))
    if (isFile(entry) && entry.status.links === 1) yield foundAs('deleted', entry);
  for (const entry of entriesBelow(tree, bookkeepingPaths.landfill))
    if (isDirectory(entry) || entry.status.links <= 2) yield foundAs('landfill', entry);
  for (const prefix of prefixDirectories) yield* searchHandles(tree, prefix);
  if (owners.size > 0) yield* searchShards(tree, owners);
}

/** Stays on the filesystem of the brick. */
function entriesBelow(tree: Tree, top: string): Iterable<Entry> {
  const skips = ({ status, parent }: Entry): boolean =>
    isDirectory({ status }) && status.filesystem !== parent?.status.filesystem;
  return Iterator.from(tree.walk({ top, skips, onUnreadable })).drop(1);
}

function* searchHandles(tree: Tree, prefix: string): Generator<Found | EmptyDirectory> {
  const empty = new Set<Entry | null>();
  for (const entry of entriesBelow(tree, prefix)) {
    const { parent, name, status, target } = entry;
    empty.delete(parent);
    if (isDirectory(entry)) empty.add(entry);
    else if (status.links !== 1) continue;
    else if (!target?.startsWith('../../')) yield foundAs('orphans', entry);
    // This quick test only follows the handles of directories, because a client's link can lead to a mount that hangs.
    else if (!existsSync(handleOf(tree.root, name))) yield foundAs('links', entry);
  }
  for (const entry of empty)
    if (entry?.name.length === 2) yield { kind: 'directories', bytes: entry.status.usedBytes };
}

/** Shards and markers without a handle stay: their file may only have lost its handle, too. */
function* searchShards(tree: Tree, owners: ReadonlySet<string>): Generator<Found> {
  const read = (entry: Entry) =>
    isFile(entry) && entry.status.links === 2 ? foundAs('shards', entry) : null;
  for (const { path, owner } of listShards(tree)) {
    const found = owners.has(owner) ? tree.at(path, {}, read) : null;
    if (found !== null) yield found;
  }
}

function* listShards(tree: Tree): Generator<{ path: string; owner: string }> {
  for (const directory of [shardDirectory, markerDirectory])
    for (const name of tree.names(directory)) {
      const path = `${directory}/${name}`;
      const owner = ownerAt(path);
      if (owner !== null) yield { path, owner };
    }
}

function foundAs(kind: Found['kind'], entry: Entry): Found {
  const { status, target } = entry;
  return {
    kind,
    path: pathOf(entry),
    inode: status.inode,
    bytes: status.usedBytes,
    isSymlink: target !== null,
  };
}

/**
 * Tells which files `found` belongs to. Returns null if that is in doubt, or if GlusterFS may still use it. Deeper entries must go first: a
 * directory after its content, and its handle after those of its subdirectories, which could not be judged without it.
 */
function identify(tree: Tree, found: Found): { remains: Remains; depth: number } | null {
  const { kind, path } = found;
  const entry = tree.at(path, { gfid: true, attributes: placeAttributes }, (entry) => entry);
  if (entry === null) return null;
  const noted = entry.gfid && asUuid(entry.gfid);
  const gfid = kind === 'shards' || kind === 'landfill' ? noted : entry.name;
  if (gfid !== null && (!isUuid(gfid) || gfid !== (noted ?? gfid))) return null;
  if (kind === 'orphans' && (path !== gfidLink(entry.name) || isReplaced(tree, entry))) return null;
  const place = kind === 'links' ? pathOfLost(tree, entry.name) : path;
  if (place === null) return null;
  const names = placesIn(entry.attributes).map(({ name }) => textOf(name));
  // Each brick of a set has a name for the shard itself.
  const files =
    kind === 'shards'
      ? [ownerAt(path)]
      : [gfid, ...names.map((name) => ownerAt(`${shardDirectory}/${name}`))];
  return {
    remains: { ...found, gfid, files: files.filter((file) => file !== null), name: names[0] ?? null },
    depth: place.split('/').length,
  };
}

/** If a copy with all attributes has replaced a file, GlusterFS still uses the handle of the original. */
function isReplaced(tree: Tree, { gfid, attributes }: Entry): boolean {
  const isCopy = (entry: Entry): boolean => entry.gfid === gfid;
  return tree.pathsOfFile(attributes).some((path) => tree.at(path, { gfid: true }, isCopy));
}

function unlessUnreadable<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (systemCodeOf(error) === null) throw error;
    return null;
  }
}
