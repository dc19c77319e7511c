// What the reader knows about a file, directory or link. PURE. Names, targets and paths are strings with one letter for each byte (latin1),
// so any name survives. `textOf` makes them readable.
import { isUtf8 } from 'node:buffer';
import { constants } from 'node:fs';
import { pathBytes, pathText } from '../../../shared/lib/path-text.ts';

export interface Status {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly links: number;
  /** Exact on the filesystems of bricks. Those of a mount have 64 bits, and are rounded. */
  readonly inode: number;
  /** The device number of its filesystem. */
  readonly filesystem: number;
  readonly size: number;
  /** What it occupies on the disk. */
  readonly usedBytes: number;
  /** With fractions. */
  readonly ctimeMs: number;
  readonly mtimeMs: number;
  /** The number of a device file, or 0. */
  readonly device: number;
}

/** The values of extended attributes in hexadecimal digits, by name. */
export type Attributes = Readonly<Record<string, string>>;

/** What the functions of attributes.ts need of an entry. */
export interface Facts {
  readonly status: Pick<Status, 'mode' | 'size'>;
  readonly attributes: Attributes;
}

/** Each costs about as much as the status. */
export interface Wanted {
  readonly gfid?: boolean;
  /** Selects extended attributes. A list also finds those that a mount does not list. */
  readonly attributes?: RegExp | readonly string[];
  /** Without it, a client's value of more than 256 bytes is replaced by its SHA-256. */
  readonly isWhole?: boolean;
}

export interface Entry extends Facts {
  /** Null for the root, whose name is ".". It may lack its attributes. */
  readonly parent: Entry | null;
  readonly name: string;
  readonly status: Status;
  /** 32 hexadecimal digits. Null if it has none, or if that is not wanted. */
  readonly gfid: string | null;
  /** Of a symbolic link. */
  readonly target: string | null;
  /** The descriptor of its directory. It is only valid until the next entry is read. */
  readonly directory: number;
}

/** The attributes of each entry that has none of the wanted ones. */
export const noAttributes: Attributes = Object.freeze({});

export type EntryType = 'file' | 'directory' | 'symlink' | 'special';
export type WithMode = { readonly status: Pick<Status, 'mode'> };

const types = new Map<number, EntryType>([
  [constants.S_IFREG, 'file'],
  [constants.S_IFDIR, 'directory'],
  [constants.S_IFLNK, 'symlink'],
]);

export function typeOf({ status }: WithMode): EntryType {
  return types.get(status.mode & constants.S_IFMT) ?? 'special';
}

export function isDirectory({ status }: WithMode): boolean {
  return (status.mode & constants.S_IFMT) === constants.S_IFDIR;
}

export function isFile({ status }: WithMode): boolean {
  return (status.mode & constants.S_IFMT) === constants.S_IFREG;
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

/** A conversion costs more than a system call, and most names need none. */
const plain = /^[\w./-]*$/;

/** The form of shared/lib/path-text.ts, which paths have outside the reader. */
export function textOf(letters: string): string {
  return plain.test(letters) ? letters : pathText(bytesOf(letters));
}

export function lettersOfText(text: string): string {
  return plain.test(text) ? text : lettersOf(pathBytes(text));
}

/** For people, who know a name without escapes. It cannot be converted back. */
export function plainTextOf(letters: string): string {
  if (!/[\x80-\xff]/.test(letters)) return letters;
  const bytes = bytesOf(letters);
  return isUtf8(bytes) ? bytes.toString() : pathText(bytes);
}
