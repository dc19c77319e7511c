// Reads single entries. Each name is opened in the descriptor of its parent, so a symbolic link never leads out, and a path can have any
// length.
import { hash } from 'node:crypto';
import { closeSync, constants, openSync } from 'node:fs';
import { MortarError } from '../../../shared/lib/errors.ts';
import { attribute, hasLinkMode } from './attributes.ts';
import {
  type Attributes,
  type Entry,
  isDirectory,
  isFile,
  noAttributes,
  textOf,
  typeOf,
  type Wanted,
} from './entry.ts';
import {
  attributeNames,
  attributeOf,
  openAt,
  pathOnly,
  pinnedPath,
  statusAt,
  targetAt,
  unlessGone,
} from './system-calls.ts';

const longestDigits = 2 * 256;

/** `file` is the descriptor of the entry, or its name if `directory` is the working directory. Throws if any part cannot be read. */
export function readEntry(
  file: number | string,
  { parent, name, directory }: Pick<Entry, 'parent' | 'name' | 'directory'>,
  wanted: Wanted,
): Entry {
  const at = typeof file === 'number' ? file : directory;
  const last = typeof file === 'number' ? '' : file;
  const status = statusAt(at, last);
  const gfid = wanted.gfid ? attributeOf(file, attribute.gfid) : null;
  return {
    parent,
    name,
    status,
    gfid: gfid?.length === 32 ? gfid : null,
    attributes: readAttributes(file, wanted),
    target: (status.mode & constants.S_IFMT) === constants.S_IFLNK ? targetAt(at, last) : null,
    directory,
  };
}

/** `file` is a descriptor, or a path. Throws if a wanted attribute cannot be read. */
export function readAttributes(file: number | string, { attributes, isWhole }: Wanted): Attributes {
  if (attributes === undefined) return noAttributes;
  const names =
    attributes instanceof RegExp ? attributeNames(file).filter((name) => attributes.test(name)) : attributes;
  let found: Record<string, string> | undefined;
  for (const name of names) {
    const hex = attributeOf(file, name);
    if (hex === null) continue;
    const isKept = isWhole || hex.length <= longestDigits || name.startsWith('trusted.');
    found ??= {};
    found[name] = isKept ? hex : hash('sha256', Buffer.from(hex, 'hex'));
  }
  return found ?? noAttributes;
}

/** Yields the entry at `path` with its descriptor, unless it is missing or one of its parents is no real directory. */
export function* pinEntry(root: string, path: string, wanted: Wanted): Generator<[Entry, number]> {
  const names = path === '.' ? [] : path.split('/');
  if (names.some((name) => /^\.{0,2}$|[\0\u0100-\uffff]/.test(name)))
    throw new MortarError('bad-input', `${textOf(path)} is not a relative path without "." and ".."`);
  const wantedAt = (depth: number): Wanted => (depth === names.length ? wanted : { gfid: !!wanted.gfid });
  let directory = openSync(root, pathOnly | constants.O_DIRECTORY);
  let file: number | null = null;
  try {
    file = openAt(directory, '.', pathOnly);
    let entry = readEntry(file, { parent: null, name: '.', directory }, wantedAt(0));
    for (const [above, name] of names.entries()) {
      if (!isDirectory(entry)) return;
      closeSync(directory);
      [directory, file] = [file, null];
      file = unlessGone(() => openAt(directory, name, pathOnly));
      if (file === null) return;
      entry = readEntry(file, { parent: entry, name, directory }, wantedAt(above + 1));
    }
    yield [entry, file];
  } finally {
    closeSync(directory);
    if (file !== null) closeSync(file);
  }
}

/** Pins an entry of a walk. Returns null unless its name still leads to the same inode. */
export function withPinned<T>(entry: Entry, use: (descriptor: number) => T): T | null {
  const pinned = unlessGone(() => openAt(entry.directory, entry.name, pathOnly));
  if (pinned === null) return null;
  try {
    const status = statusAt(pinned, '');
    return status.inode === entry.status.inode && typeOf({ status }) === typeOf(entry) ? use(pinned) : null;
  } finally {
    closeSync(pinned);
  }
}

/** For an entry of a walk without attributes. A client can give a file the mode of a link file too. */
export function pointsElsewhere(entry: Entry): boolean {
  return (
    hasLinkMode(entry) && withPinned(entry, (file) => attributeOf(file, attribute.linkTo) === null) !== true
  );
}

/** Calls `use` with a descriptor for reading, which changes no time. Returns null unless the name still leads to the same regular file. */
export function withContent<T>(entry: Entry, use: (descriptor: number) => T): T | null {
  if (!isFile(entry)) return null;
  return withPinned(entry, (pinned) => {
    const file = openSync(pinnedPath(pinned), constants.O_RDONLY | constants.O_NOATIME);
    try {
      return use(file);
    } finally {
      closeSync(file);
    }
  });
}
