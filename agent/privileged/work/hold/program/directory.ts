// Reads and writes what must be equal on all bricks of a directory. Paths have one letter for each byte.
import { closeSync } from 'node:fs';
import { attribute, isOfDirectoryCopy } from '../../../brick/attributes.ts';
import { type Attributes, type Entry, isDirectory } from '../../../brick/entry.ts';
import { isBookkeeping } from '../../../brick/own-entries.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { forListing, listSome, openAt, statusAt, unlessGone } from '../../../brick/system-calls.ts';
import { type Metadata, writeMetadata } from '../../../brick/write-entry.ts';

export interface Directory extends Metadata {
  /** Relative to the brick, whose root is ".". */
  readonly path: string;
  readonly gfid: string;
  readonly mtimeMs: number;
}

/** PATH_MAX. GlusterFS cannot reach a directory with a longer path. */
const longestPath = 4_095;

export const wholeDirectory = { gfid: true, attributes: /./, isWhole: true } as const;

/** `entry` was read with `wholeDirectory`. */
export function directoryOf(path: string, { status, gfid, attributes }: Entry): Directory {
  const { uid, gid, mode, mtimeMs } = status;
  return { path, gfid: gfid ?? '', uid, gid, mode: mode & 0o7777, mtimeMs, attributes: copiedOf(attributes) };
}

function copiedOf(attributes: Attributes): Attributes {
  return Object.fromEntries(Object.entries(attributes).filter(([name]) => isOfDirectoryCopy(name)));
}

/** It also removes the ACLs that `mkdir` passes on. */
export function writeDirectory(file: number, wanted: Metadata): void {
  writeMetadata(file, wanted, copiedOf(readAttributes(file, wholeDirectory)));
}

/** The paths of the subdirectories, without those that each brick has for itself. It reads no inodes of files. */
export function listSubdirectories(path: string, file: number): string[] {
  const directory = unlessGone(() => openAt(file, '.', forListing));
  if (directory === null) return [];
  const paths: string[] = [];
  const next = () => unlessGone(() => listSome(directory, 65_536)) ?? [];
  try {
    for (let listed = next(); listed.length > 0; listed = next())
      for (const { name, mayBeDirectory } of listed) {
        if (!mayBeDirectory || name === '.' || name === '..') continue;
        if (path === '.' && (isBookkeeping(name) || name === '.trashcan')) continue;
        const status = unlessGone(() => statusAt(directory, name));
        if (status !== null && isDirectory({ status })) paths.push(path === '.' ? name : `${path}/${name}`);
      }
    return paths.filter((each) => each.length <= longestPath);
  } finally {
    closeSync(directory);
  }
}

export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/'))) || '.';
}

export function lastNameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function withoutMark({ [attribute.layoutMark]: _, ...others }: Attributes): Attributes {
  return others;
}
