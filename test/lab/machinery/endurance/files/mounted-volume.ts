// Makes the changes of a client in a directory, and reads all that is in it.
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { readAspects, setAspect } from './aspects.ts';
import {
  type Answer,
  blockBytes,
  type Change,
  garbled,
  isDirectory,
  type Listing,
  type Seen,
} from './change.ts';
import { dropCache } from './system-calls.ts';

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? `${error}`;

/** Returns the function that makes a change. It keeps the files that were deleted while open. */
export function createChanger(top: string): (change: Change) => Answer {
  const orphans = new Map<string, { readonly file: number; blocks: number }>();

  function makeOnOrphan(change: Change, orphan: { readonly file: number; blocks: number }): Answer {
    if (change.kind === 'append') {
      orphan.blocks += change.count;
      write(orphan.file, change, orphan.blocks - change.count);
      fs.fsyncSync(orphan.file);
      return 'ok';
    }
    try {
      return stampsOf(readUncached(orphan.file));
    } finally {
      if (change.kind === 'close' && orphans.delete(change.path)) fs.closeSync(orphan.file);
    }
  }

  function deleteWhileOpen(path: string): void {
    const file = fs.openSync(`${top}/${path}`, 'r+');
    try {
      const blocks = fs.fstatSync(file).size / blockBytes;
      fs.unlinkSync(`${top}/${path}`);
      orphans.set(path, { file, blocks });
    } catch (error) {
      fs.closeSync(file);
      throw error;
    }
  }

  return (change) => {
    try {
      const orphan = orphans.get(change.path);
      if (orphan !== undefined) return makeOnOrphan(change, orphan);
      if (change.kind === 'orphan') deleteWhileOpen(change.path);
      else make(top, change);
      return 'ok';
    } catch (error) {
      return codeOf(error);
    }
  };
}

function make(top: string, change: Change): void {
  const path = `${top}/${change.path}`;
  const target = 'to' in change ? `${top}/${change.to}` : path;
  const withFile = (flags: string, use?: (file: number) => void): void => {
    const file = fs.openSync(target, flags, 0o644);
    try {
      use?.(file);
      if (change.isSynced) fs.fsyncSync(file);
    } finally {
      fs.closeSync(file);
    }
  };
  if (change.kind === 'create' || 'to' in change) fs.mkdirSync(dirname(target), { recursive: true });
  if ('count' in change) {
    // An append must not create a file that is missing.
    if (change.kind === 'append') fs.statSync(path);
    const flags = { create: 'wx', append: 'a', overwrite: 'r+' }[change.kind];
    withFile(flags, (file) => write(file, change, 'at' in change ? change.at : null));
    return;
  }
  if (change.kind === 'mkdir') fs.mkdirSync(path, { recursive: true });
  else if (change.kind === 'delete') fs.unlinkSync(path);
  else if (change.kind === 'link') fs.linkSync(path, target);
  else if (change.kind === 'rename') fs.renameSync(path, target);
  else if (change.kind === 'set') setAspect(path, change.aspect, change.value);
  else if (change.kind === 'touch') fs.utimesSync(path, new Date(), new Date(change.modifiedAt));
  else throw new Error(`${change.path} is not open`);
  if (change.isSynced) withFile('r+');
}

function write(file: number, { stamp, count }: { stamp: number; count: number }, block: number | null): void {
  const bytes = Buffer.concat(
    Array.from({ length: count }, (_, n) =>
      Buffer.alloc(blockBytes, new Uint8Array(Uint32Array.of(stamp + n).buffer)),
    ),
  );
  if (fs.writeSync(file, bytes, 0, bytes.length, block === null ? null : block * blockBytes) < bytes.length)
    throw new Error('short write');
}

function readUncached(file: number): Buffer {
  dropCache(file);
  const parts: Buffer[] = [];
  for (let position = 0; ;) {
    const part = Buffer.alloc(64 * blockBytes);
    const length = fs.readSync(file, part, { position });
    if (length === 0) return Buffer.concat(parts);
    parts.push(part.subarray(0, length));
    position += length;
  }
}

function stampsOf(bytes: Buffer): number[] {
  return Array.from({ length: Math.ceil(bytes.length / blockBytes) }, (_, n) => {
    const block = bytes.subarray(n * blockBytes, (n + 1) * blockBytes);
    const isWhole = block.length === blockBytes && block.subarray(4).equals(block.subarray(0, -4));
    return isWhole ? block.readUInt32LE() : garbled;
  });
}

export function readListing(top: string): Listing {
  const listing: Record<string, Seen | string> = {};
  function read(path: string): void {
    try {
      listing[path] = path in listing ? 'listed twice' : see(`${top}/${path}`, isDirectory(path));
      if (isDirectory(path))
        for (const name of fs.readdirSync(`${top}/${path}`)) read(path === '' ? name : `${path}/${name}`);
    } catch (error) {
      listing[path] = codeOf(error);
    }
  }
  read('');
  return listing;
}

function see(path: string, hasNoContent: boolean): Seen {
  const status = fs.lstatSync(path, { bigint: true });
  return {
    stamps: hasNoContent ? [] : stampsOf(fs.readFileSync(path)),
    aspects: readAspects(path, status),
    modifiedAt: Number(status.mtimeMs),
    inode: `${status.ino}`,
    links: Number(status.nlink),
  };
}
