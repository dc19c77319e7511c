// What the reader knows about a file, directory or link of a brick. Names, targets and paths are strings with one letter for each byte
// (latin1), so any name survives. `textOf` makes them readable.
import { hash } from 'node:crypto';
import { constants } from 'node:fs';
import { pathText } from '../../../shared/lib/path-text.ts';
import { attributeNames, attributeOf, type Status, statusAt, targetAt } from './system-calls.ts';

/** Each costs about as much as the status. */
export interface Wanted {
  readonly gfid?: boolean;
  /** Selects extended attributes by their names. */
  readonly attributes?: RegExp;
}

export interface Entry {
  /** Null for the root, whose name is ".". */
  readonly parent: Entry | null;
  readonly name: string;
  readonly status: Status;
  /** 32 hexadecimal digits. Null if it has none, or if that is not wanted. */
  readonly gfid: string | null;
  /** In hexadecimal digits. A value of more than 256 bytes is replaced by its SHA-256. */
  readonly attributes: ReadonlyMap<string, string>;
  /** Of a symbolic link. */
  readonly target: string | null;
  /** The descriptor of its directory. It is only valid until the next entry is read. */
  readonly directory: number;
}

const longestValue = 2 * 256;
const none: ReadonlyMap<string, string> = new Map();

/** `file` is the descriptor of the entry, or its name if `directory` is the working directory. */
export function describe(
  file: number | string,
  { parent, name, directory }: Pick<Entry, 'parent' | 'name' | 'directory'>,
  wanted: Wanted,
): Entry {
  const at = typeof file === 'number' ? file : directory;
  const last = typeof file === 'number' ? '' : file;
  const status = statusAt(at, last);
  const gfid = wanted.gfid ? attributeOf(file, 'trusted.gfid') : null;
  return {
    parent,
    name,
    status,
    gfid: gfid?.length === 32 ? gfid : null,
    attributes: wanted.attributes === undefined ? none : readAttributes(file, wanted.attributes),
    target: (status.mode & constants.S_IFMT) === constants.S_IFLNK ? targetAt(at, last) : null,
    directory,
  };
}

function readAttributes(file: number | string, pattern: RegExp): ReadonlyMap<string, string> {
  let found: Map<string, string> | undefined;
  for (const name of attributeNames(file)) {
    const value = pattern.test(name) ? attributeOf(file, name) : null;
    if (value === null) continue;
    found ??= new Map();
    found.set(name, value.length > longestValue ? hash('sha256', Buffer.from(value, 'hex')) : value);
  }
  return found ?? none;
}

export function isDirectory({ status }: Entry): boolean {
  return (status.mode & constants.S_IFMT) === constants.S_IFDIR;
}

export function isFile({ status }: Entry): boolean {
  return (status.mode & constants.S_IFMT) === constants.S_IFREG;
}

export const linkAttribute = 'trusted.glusterfs.dht.linkto';

/** Whether it only points to another subvolume. Needs `linkAttribute`. */
export function isLinkFile({ status, attributes }: Entry): boolean {
  return status.mode === (constants.S_IFREG | 0o1000) && attributes.has(linkAttribute);
}

/** Relative to the brick, whose root is ".". Its cost grows with the depth, so lists hold the parent's gfid instead. */
export function pathOf(entry: Entry): string {
  const names: string[] = [];
  for (let at = entry; at.parent !== null; at = at.parent) names.push(at.name);
  return names.reverse().join('/') || '.';
}

export function bytesOf(letters: string): Buffer {
  return Buffer.from(letters, 'latin1');
}

export function lettersOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}

/** The form of shared/lib/path-text.ts, for messages and for `entries/`. */
export function textOf(letters: string): string {
  return pathText(bytesOf(letters));
}
