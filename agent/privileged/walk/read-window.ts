// Reads a part of a directory, with a time limit because a hanging disk would block the thread forever. The directory is closed before the
// function returns.
import type { Dirent } from 'node:fs';
import { opendir } from 'node:fs/promises';
import { systemCodeOf } from '../../../shared/lib/errors.ts';
import { readEntries } from '../../../shared/runtime/file-calls.ts';
import type { OneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import type { Listed, ReadWindow } from './walk-tree.ts';

/** Skipping a million names takes a second or two. */
const answerLimitMs = 30_000;
/** Number of names read from the kernel at a time. */
const bufferSize = 1_024;

/** Returns a reader for the directories below `root`. It throws MortarError('command-timed-out') if the disk does not respond. */
export function readWindowsBelow(root: string, oneAtATime: OneAtATime): ReadWindow {
  return (directory, from, count) =>
    oneAtATime.run(`the walk of ${root}`, answerLimitMs, () =>
      readWindow(`${root}/${directory}`, from, count),
    );
}

/** A directory of gfid links has one of 65,536 parts of the brick's files, so it can be read at once, which takes a quarter of the calls. */
const linkDirectory = /\/\.glusterfs\/[0-9a-f]{2}(\/[0-9a-f]{2})?$/;

async function readWindow(path: string, from: number, count: number): Promise<Listed[]> {
  try {
    const entries = linkDirectory.test(path)
      ? (await readEntries(path)).slice(from, from + count)
      : await readPart(path, from, count);
    return entries.map((entry) => ({ name: entry.name, isDirectory: entry.isDirectory() }));
  } catch (error) {
    // It was deleted, or replaced by a file.
    if (['ENOENT', 'ENOTDIR'].includes(systemCodeOf(error) ?? '')) return [];
    throw error;
  }
}

async function readPart(path: string, from: number, count: number): Promise<Dirent[]> {
  const entries: Dirent[] = [];
  let index = 0;
  for await (const entry of await opendir(path, { bufferSize })) {
    index += 1;
    if (index > from) entries.push(entry);
    if (entries.length === count) break;
  }
  return entries;
}
