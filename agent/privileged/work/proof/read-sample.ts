// Opens a sample of a mounted volume, the upper directories first. It changes nothing, and follows no link.
//
// A brick that looks up a directory while a client renames it can keep the old name, and then hides the files in it until that name is
// looked up again. A listing of the whole volume looks up all its entries, so the names come from plain listings of one subvolume.
import { constants } from 'node:fs';
import { open, opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { hasLinkMode } from '../../brick/attributes.ts';
import { type OpenEntry, withEntry } from '../../brick/entries/open-entry.ts';

export interface Sample {
  directories: number;
  files: number;
  /** Each as its path and the code of the error. */
  readonly badDirectories: string[];
  readonly badFiles: string[];
}

interface Listed {
  readonly path: string;
  readonly isDirectory: boolean;
}

const mostDirectories = 16;
const mostFiles = 16;
/** For each directory. */
const mostNames = 256;
const mostOfEachKind = 4;
const readBytes = 4_096;

/** `names` is the root of the subvolume. Throws if it cannot be listed. */
export async function readSample(root: string, names: string): Promise<Sample> {
  const sample: Sample = { directories: 1, files: 0, badDirectories: [], badFiles: [] };
  const queue: Listed[] = [];
  const add = (entries: readonly Listed[]): void => {
    for (const isDirectory of [true, false]) {
      const isAlike = (entry: Listed): boolean => entry.isDirectory === isDirectory;
      const room = (isDirectory ? mostDirectories : mostFiles) - queue.filter(isAlike).length;
      queue.push(...entries.filter(isAlike).slice(0, Math.min(room, mostOfEachKind)));
    }
  };
  add(await list(names, '.'));
  for (const { path, isDirectory } of queue) {
    const problem = await problemOf(root, path, async (entry) => {
      if (entry.stats.isDirectory()) await (await opendir(entry.pinned)).close();
      else if (entry.stats.isFile()) await readStart(entry);
      if (isDirectory) add(await list(names, path));
      sample[isDirectory ? 'directories' : 'files'] += 1;
      return true;
    });
    // A client may have deleted it meanwhile.
    if (problem !== null && (await isReal(names, path)))
      sample[isDirectory ? 'badDirectories' : 'badFiles'].push(`/${path} (${problem})`);
  }
  for (const { path, isDirectory } of queue)
    if (isDirectory && !(await isListed(names, path))) await problemOf(root, path, async () => true);
  return sample;
}

async function problemOf(
  root: string,
  path: string,
  use: (entry: OpenEntry) => Promise<true>,
): Promise<string | null> {
  try {
    return (await withEntry(root, path, use)) === null ? 'ENOENT' : null;
  } catch (error) {
    const code = systemCodeOf(error);
    if (code == null) throw error;
    return code;
  }
}

async function isListed(names: string, path: string): Promise<boolean> {
  return (await list(names, posix.dirname(path))).some((entry) => entry.path === path);
}

/** A link file can outlast its target. */
async function isReal(names: string, path: string): Promise<boolean> {
  const isLink = async ({ stats }: OpenEntry): Promise<boolean> =>
    hasLinkMode({ status: { mode: Number(stats.mode), size: 0 } });
  return (await isListed(names, path)) && !(await withEntry(names, path, isLink).catch(() => false));
}

/** Without the hidden names of the root, among which GlusterFS has its own. */
async function list(names: string, path: string): Promise<Listed[]> {
  const entries: Listed[] = [];
  await withEntry(names, path, async ({ pinned, stats }) => {
    let count = 0;
    for await (const entry of stats.isDirectory() ? await opendir(pinned, { encoding: 'latin1' }) : []) {
      const inner = posix.join(path, pathText(Buffer.from(entry.name, 'latin1')));
      if ((entry.isDirectory() || entry.isFile()) && !inner.startsWith('.'))
        entries.push({ path: inner, isDirectory: entry.isDirectory() });
      if (++count === mostNames) break;
    }
  });
  return entries;
}

async function readStart({ pinned }: OpenEntry): Promise<void> {
  const file = await open(pinned, constants.O_RDONLY | constants.O_NOATIME);
  await file.read(Buffer.alloc(readBytes), 0, readBytes, 0).finally(() => file.close());
}
