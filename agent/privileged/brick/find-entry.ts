// Finds single entries of a brick. Each name is opened in the descriptor of its parent, so a symbolic link never leads out.
import { closeSync, constants, lstatSync, openSync, readlinkSync } from 'node:fs';
import { MortarError } from '../../../shared/lib/errors.ts';
import { describe, type Entry, isDirectory, textOf, type Wanted } from './entry.ts';
import { asDigits, handleOf, rootGfid } from './handles.ts';
import { attributeOf, openAt, pathOnly, unlessGone } from './system-calls.ts';

/** A client can nest directories without end, and each level of a walk holds a descriptor and 3 KiB. A path has 2,048 levels at most. */
export const mostLevels = 5_000;

const directoryHandle = /^\.\.\/\.\.\/..\/..\/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\/([^/]+)$/;

/** Throws unless `brick` belongs to that volume. An empty mount point must not be taken for an empty brick. */
export function requireBrick(brick: string, volumeId: string): void {
  const root = unlessGone(() => openBrick(brick));
  try {
    if (root === null || attributeOf(root, 'trusted.glusterfs.volume-id') !== asDigits(volumeId))
      throw new MortarError('command-failed', `the disk of ${brick} is not mounted`);
  } finally {
    if (root !== null) closeSync(root);
  }
}

function openBrick(brick: string): number {
  return openSync(brick, pathOnly | constants.O_DIRECTORY);
}

/** Yields the entry at `path` with its descriptor, unless it is missing or one of its parents is no real directory. */
export function* pinEntry(brick: string, path: string, wanted: Wanted): Generator<[Entry, number]> {
  const names = path === '.' ? [] : path.split('/');
  if (names.some((name) => /^\.{0,2}$|[\0\u0100-\uffff]/.test(name)))
    throw new MortarError('bad-input', `${textOf(path)} is not a relative path without "." and ".."`);
  let directory = openBrick(brick);
  let file: number | null = null;
  try {
    file = openAt(directory, '.', pathOnly);
    let entry = describe(file, { parent: null, name: '.', directory }, wanted);
    for (const name of names) {
      if (!isDirectory(entry)) return;
      closeSync(directory);
      [directory, file] = [file, null];
      file = unlessGone(() => openAt(directory, name, pathOnly));
      if (file === null) return;
      entry = describe(file, { parent: entry, name, directory }, wanted);
    }
    yield [entry, file];
  } finally {
    closeSync(directory);
    if (file !== null) closeSync(file);
  }
}

/** Calls `use` with the entry at `path`. Returns null if there is none. */
export function withEntryAt<T>(
  brick: string,
  path: string,
  wanted: Wanted,
  use: (entry: Entry) => T,
): T | null {
  for (const [entry] of pinEntry(brick, path, wanted)) return use(entry);
  return null;
}

/** The path of a directory by its handles, or null if it has none. */
export function pathOfDirectory(brick: string, gfid: string): string | null {
  const names: string[] = [];
  for (let at = gfid; at !== rootGfid; ) {
    const handle = handleOf(brick, at);
    const stats = unlessGone(() => lstatSync(handle));
    // The handle of a client's symbolic link is a hard link to it.
    if (!stats?.isSymbolicLink() || stats.nlink > 1 || names.length > mostLevels) return null;
    const [, parent, name] =
      directoryHandle.exec(unlessGone(() => readlinkSync(handle, 'latin1')) ?? '') ?? [];
    if (parent === undefined || name === undefined || /^\.\.?$/.test(name)) return null;
    names.push(name);
    at = asDigits(parent);
  }
  return names.reverse().join('/') || '.';
}
