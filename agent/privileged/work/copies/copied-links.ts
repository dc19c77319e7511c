// Keeps hard links together whose names are copied into the volume one after the other. The first copy gets another name in a directory of
// the volume, and later ones are linked to that. That name stays until the brick has no other, so it outlasts a crash or a partial plan.
import type { BigIntStats } from 'node:fs';
import { link, mkdir, readdir, rm, rmdir, unlink } from 'node:fs/promises';
import { posix } from 'node:path';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { forEachChild, type OpenEntry, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { contentVersion } from '../../brick/entries/save-copy.ts';
import { leave } from './executor/results.ts';
import type { Work } from './executor/work.ts';

interface Inode {
  readonly stats: BigIntStats;
  /** Relative to the directory of the entry that is copied. */
  readonly names: string[];
}

/** By their names in the directory of links. */
type Inodes = ReadonlyMap<string, Inode>;

/** All but directories. `top` must be saved, which limits their number. */
export async function filesBelow(top: OpenEntry): Promise<Inodes> {
  const files = new Map<string, Inode>();
  async function add(entry: OpenEntry): Promise<void> {
    const { stats, path } = entry;
    if (stats.isDirectory()) return forEachChild(entry, add);
    // An archive leaves sockets out.
    if (stats.isSocket()) return;
    const key = sha256Hex(contentVersion(stats)).slice(0, 32);
    const inode = files.get(key) ?? { stats, names: [] };
    inode.names.push(posix.relative(`/${posix.dirname(top.path)}`, `/${path}`));
    files.set(key, inode);
  }
  await add(top);
  return files;
}

/** Calls `use` with the names among `files` that belong to an earlier copy. `from` is only valid until it ends. */
export async function withLinks<T>(
  files: Inodes,
  work: Work,
  use: (links: readonly { from: string; to: string }[]) => Promise<T>,
): Promise<T> {
  const used = await withDirectory(work, async ({ root, path, pinned }) => {
    const links: { from: string; to: string }[] = [];
    for (const key of await readdir(pinned)) {
      const inode = files.get(key);
      // A client may have changed the earlier copy, and then each keeps its own content.
      if (
        inode &&
        (await withEntry(root, `${path}/${key}`, async ({ stats }) => areAlike(stats, inode.stats)))
      )
        links.push(...inode.names.map((to) => ({ from: `${pinned}/${key}`, to })));
    }
    return { result: await use(links) };
  });
  return used === null ? use([]) : used.result;
}

/** Offers those `files` that have names elsewhere. Their complete copies are in the directory `waiting` of the volume. */
export async function offerLinks(files: Inodes, waiting: string, work: Work): Promise<void> {
  const shared = [...files].filter(([, inode]) => hasOtherNames(inode));
  if (shared.length === 0) return;
  const root = await work.rootOf(work.graph.top);
  await mkdir(`${root}/${nameOf(work)}`, { recursive: true, mode: 0o700 });
  await withDirectory(work, async ({ pinned }) => {
    for (const [key, { names }] of shared) {
      await rm(`${pinned}/${key}`, { force: true });
      await withEntry(root, `${waiting}/${names[0]}`, (copy) => link(placeOf(copy), `${pinned}/${key}`));
    }
  });
}

/** The keys of those `files` that have no names elsewhere. */
export function lastLinks(files: Inodes): string[] {
  return [...files].flatMap(([key, inode]) => (hasOtherNames(inode) ? [] : key));
}

/** Deletes the links `keys`, and the directory if it is empty then. Otherwise returns a sentence about it. */
export function dropLinks(keys: ReadonlySet<string> | 'all', work: Work): Promise<string | null> {
  return withDirectory(work, async (directory) => {
    const found = await readdir(directory.pinned);
    const spent = found.filter((key) => keys === 'all' || keys.has(key));
    for (const key of spent) await unlink(`${directory.pinned}/${key}`);
    if (spent.length < found.length)
      return `/${directory.path} keeps hard links for names that are still only on the brick; delete it if you bring in no more`;
    await rmdir(placeOf(directory));
    return null;
  });
}

function hasOtherNames({ stats, names }: Inode): boolean {
  return stats.nlink > names.length;
}

async function withDirectory<T>(work: Work, use: (directory: OpenEntry) => Promise<T>): Promise<T | null> {
  return withEntry(await work.rootOf(work.graph.top), nameOf(work), (directory) => {
    const { stats, path } = directory;
    if (!stats.isDirectory() || stats.uid !== 0n || (stats.mode & 0o022n) !== 0n)
      leave(`${path} is in the way`);
    return use(directory);
  });
}

function nameOf({ server, brick }: Work): string {
  return `.mortar-links-${sha256Hex(`${server}:${brick}`).slice(0, 16)}`;
}

function areAlike(a: BigIntStats, b: BigIntStats): boolean {
  return (['size', 'mode', 'uid', 'gid', 'mtimeMs'] as const).every((field) => a[field] === b[field]);
}
