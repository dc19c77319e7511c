// Lists and reads a sample of a mounted volume, the upper directories first. It changes nothing, and follows no link.
import { constants } from 'node:fs';
import { open, opendir } from 'node:fs/promises';
import { posix } from 'node:path';
import { systemCodeOf } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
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

/** Throws if the root cannot be listed. */
export async function readSample(root: string): Promise<Sample> {
  const sample: Sample = { directories: 1, files: 0, badDirectories: [], badFiles: [] };
  const queue: Listed[] = [];
  const add = (entries: readonly Listed[]): void => {
    for (const isDirectory of [true, false]) {
      const isAlike = (entry: Listed): boolean => entry.isDirectory === isDirectory;
      const room = (isDirectory ? mostDirectories : mostFiles) - queue.filter(isAlike).length;
      queue.push(...entries.filter(isAlike).slice(0, Math.min(room, mostOfEachKind)));
    }
  };
  add((await withEntry(root, '.', list)) ?? []);
  for (const { path, isDirectory } of queue) {
    const problem = await problemOf(root, path, async (entry) => {
      if (entry.stats.isDirectory()) add(await list(entry));
      else if (entry.stats.isFile()) await readStart(entry);
      sample[isDirectory ? 'directories' : 'files'] += 1;
      return true;
    });
    // A client may have deleted it meanwhile.
    if (problem !== null && (await isListed(root, path)))
      sample[isDirectory ? 'badDirectories' : 'badFiles'].push(`/${path} (${problem})`);
  }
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

async function isListed(root: string, path: string): Promise<boolean> {
  const entries = await withEntry(root, posix.dirname(path), list);
  return entries?.some((entry) => entry.path === path) === true;
}

async function list({ path, pinned }: OpenEntry): Promise<Listed[]> {
  const entries: Listed[] = [];
  let names = 0;
  for await (const entry of await opendir(pinned, { encoding: 'latin1' })) {
    const inner = posix.join(path, pathText(Buffer.from(entry.name, 'latin1')));
    if (entry.isDirectory() || entry.isFile())
      entries.push({ path: inner, isDirectory: entry.isDirectory() });
    if (++names === mostNames) break;
  }
  return entries;
}

async function readStart({ pinned }: OpenEntry): Promise<void> {
  const file = await open(pinned, constants.O_RDONLY | constants.O_NOATIME);
  await file.read(Buffer.alloc(readBytes), 0, readBytes, 0).finally(() => file.close());
}
