// Opens a copy of a file with its attributes: on the brick of the step, or through a mount of any part of the volume.
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import {
  type Aspect,
  anyOf,
  attribute,
  blameAttribute,
  blameAttributes,
  blamedAspects,
  gfidIn,
  isPending,
  userAttributes,
} from '../../../brick/attributes.ts';
import { isSameInode, type OpenEntry, withEntry } from '../../../brick/entries/open-entry.ts';
import { type Attributes, type Status, textOf } from '../../../brick/entry.ts';
import { gfidLink, inodeInMount, isLinkPath } from '../../../brick/handles.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { attributeOf } from '../../../brick/system-calls.ts';
import { namesIn, openTree } from '../../../brick/tree.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import type { MountWork } from '../../../mount/fresh-mounts.ts';
import type { MovedCopy } from './judge-move.ts';
import { leave } from './results.ts';
import type { Work } from './work.ts';

export interface Copy extends OpenEntry {
  readonly status: Pick<Status, 'mode' | 'size' | 'links' | 'inode' | 'mtimeMs'>;
  readonly attributes: Attributes;
}

/** Where the brick of the step has a copy: at the first of `paths` that has the gfid, or at the first that exists if that is null. */
export interface Place {
  readonly paths: readonly string[];
  readonly gfid: string | null;
}

type Use<T> = (copy: Copy) => T | Promise<T>;

/** A mount lists some others that it refuses to read. */
const readableInMounts = anyOf(
  ...[
    attribute.gfid,
    attribute.linkTo,
    attribute.fragmentSize,
    attribute.shardSize,
    attribute.shardBlockSize,
  ],
  ...[blameAttributes, userAttributes],
);

export function asCopy(entry: OpenEntry, wanted = /^/): Copy {
  const { mode, size, nlink, ino, mtimeMs } = entry.stats;
  return {
    ...entry,
    status: {
      mode: Number(mode),
      size: Number(size),
      links: Number(nlink),
      inode: Number(ino),
      mtimeMs: Number(mtimeMs),
    },
    attributes: readAttributes(entry.descriptor, { attributes: wanted, isWhole: true }),
  };
}

/** The names of attributes are bytes here, and texts in the note of a saved copy. */
export function forNote(copy: Copy): Copy {
  const named = Object.entries(copy.attributes).map(([name, hex]) => [textOf(name), hex]);
  return { ...copy, attributes: Object.fromEntries(named) };
}

export function atPath(path: string): Place {
  return { paths: [path], gfid: null };
}

/** As `withEntry`. Null if the brick has no such copy: after a discard, a heal may already have put another file under its name. */
export async function withOwn<T>(
  { paths, gfid }: Place,
  { brick }: Pick<Work, 'brick'>,
  use: Use<T>,
): Promise<T | null> {
  const isIt = ({ path, stats, attributes }: Copy): boolean =>
    gfid === null ||
    path === '.' ||
    gfidIn(attributes) === gfid ||
    (path === gfidLink(gfid) && stats.isFile());
  for (const path of paths) {
    const used = await withEntry(brick, path, async (entry) => {
      const copy = asCopy(entry);
      return isIt(copy) ? { result: await use(copy) } : null;
    });
    if (used !== null) return used.result;
  }
  return null;
}

/** As `withEntry`, in a part of the volume. Without a path, the entry is found by its gfid. */
export async function withMounted<T>(
  part: string,
  { path, gfid }: { readonly path?: string | null; readonly gfid?: string | null },
  { rootOf }: MountWork,
  use: Use<T>,
): Promise<T | null> {
  let isOpen = false;
  try {
    return await withEntry(await rootOf(part), path ?? `.gfid/${gfid}`, async (entry) => {
      isOpen = true;
      return use(asCopy(entry, readableInMounts));
    });
  } catch (error) {
    // A brick gives this answer for an unknown gfid.
    if (!isOpen && systemCodeOf(error) === 'ESTALE') return null;
    throw error;
  }
}

/** A mount hides the attribute. */
export function hasGfid({ path, stats, attributes }: Copy, gfid: string): boolean {
  if (path === `.gfid/${gfid}`) return true;
  const noted = gfidIn(attributes);
  return noted === null ? BigInt.asUintN(64, stats.ino) === inodeInMount(gfid) : noted === gfid;
}

/** For a copy in a mount. */
export function gfidOf({ path, attributes, descriptor }: Copy): string {
  const shown = (): string =>
    Buffer.from(attributeOf(descriptor, attribute.gfidText) ?? '', 'hex').toString();
  return gfidIn(attributes) ?? /^[0-9a-f-]{36}/.exec(shown())?.[0] ?? leave(`${path} has no gfid`);
}

export function versionOf({ descriptor }: Copy): string {
  return attributeOf(descriptor, attribute.fragmentVersion) ?? '0'.repeat(32);
}

export function asMoved(copy: Copy): MovedCopy {
  const { mode, size, mtimeMs } = copy.status;
  const acl = copy.attributes['system.posix_acl_access'] ?? '';
  return {
    gfid: gfidOf(copy),
    mode: mode & 0o7777,
    sizeBytes: size,
    modifiedAt: Math.floor(mtimeMs / 1_000),
    acl,
  };
}

/** Whether the copy says that `brick` has missed a change, of any `aspect` unless one is given. */
export function blames(
  { attributes }: Pick<Copy, 'attributes'>,
  brick: GraphBrick,
  aspect?: Aspect,
): boolean {
  const name = blameAttribute(brick.client);
  return aspect === undefined
    ? isPending(attributes, name)
    : blamedAspects(attributes[name]).includes(aspect);
}

/** The paths that GlusterFS has recorded for a file of a brick. They can be out of date. */
export function recordedPaths({ root, attributes }: Copy): string[] {
  return openTree(root).pathsOfFile(attributes).map(textOf).sort();
}

/** Whether the handle of `gfid` leads to the directory at `path` of the brick `root`. */
export function isHandledAt({ root, path }: Pick<Copy, 'root' | 'path'>, gfid: string): boolean {
  const handled = openTree(root).pathOfDirectory(gfid);
  return handled !== null && textOf(handled) === path;
}

/** Those of `paths` under which its brick really has `copy`. */
export async function pathsTo(copy: Copy, paths: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const path of new Set(paths))
    if (await withEntry(copy.root, path, async ({ stats }) => isSameInode(stats, copy.stats)))
      found.push(path);
  return found;
}

/** The paths under which clients see a copy of a brick, as far as they are recorded. */
export async function namesOf(copy: Copy): Promise<string[]> {
  return (await pathsTo(copy, [copy.path, ...recordedPaths(copy)])).filter((path) => !isLinkPath(path));
}

/** Calls `use` with each name in the directory at `path`. Returns false if there is no such directory. */
export async function forEachName(root: string, path: string, use: (name: string) => void): Promise<boolean> {
  const isDirectory = await withEntry(root, path, async ({ stats, descriptor }) => {
    for (const name of namesIn({ status: { mode: Number(stats.mode) } }, descriptor)) use(textOf(name));
    return stats.isDirectory();
  });
  return isDirectory === true;
}
