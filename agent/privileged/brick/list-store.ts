// Keeps lists in a folder of a brick's `.glusterfs`, each as a SQLite file, which also sorts there. A published list gets a gfid and a
// handle, but no name in the volume: another server can read it through GlusterFS (visit-brick.ts), and clients do not see it.
import { hash } from 'node:crypto';
import { closeSync, fsyncSync, linkSync, mkdirSync, openSync, renameSync, rmSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { MortarError } from '../../../shared/lib/errors.ts';
import { attribute } from './attributes.ts';
import { handleOf } from './handles.ts';
import { setAttribute } from './system-calls.ts';

export interface ListStore {
  readonly brick: string;
  /** Such as `BRICK/.glusterfs/mortar-scrub`. Its owner creates and deletes it. */
  readonly directory: string;
  /** 32 random hexadecimal digits. A server needs them to read the lists. */
  readonly key: string;
}

/** Half of what GlusterFS reserves by default, so that a brick which is full for clients can still be listed. */
const leastFreeShare = 0.005;
const pageBytes = 16_384;
const rowsPerCheck = 4_096;

/** A UUID of version 5. */
export function gfidOfList(key: string, name: string): string {
  const bytes = hash('sha1', Buffer.concat([Buffer.from(key, 'hex'), Buffer.from(name)]), 'buffer');
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x50, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  return bytes.toString('hex', 0, 16);
}

/** Those of GlusterFS have version 4. */
export function isGfidOfList(uuid: string): boolean {
  return uuid[14] === '5';
}

/**
 * Opens the database `name` in `directory`, or for null one that ends with this process. Only the transactions of a durable one survive
 * a kill or a crash. A long statement should call the SQL function `has_room()` for each row, which fails as `requireRoom` does.
 */
export function openDatabase(directory: string, name: string | null, isDurable = false): DatabaseSync {
  requireRoom(directory);
  const database = new DatabaseSync(name === null ? '' : join(directory, name));
  database.exec(`
    PRAGMA temp_store = FILE; PRAGMA temp_store_directory = '${directory.replaceAll("'", "''")}';
    PRAGMA page_size = ${pageBytes}; PRAGMA cache_size = -2048;
    ${isDurable ? '' : 'PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;'}`);
  database.function('has_room', watchRoom(directory));
  return database;
}

/** Throws if the disk is nearly full. So does a directory that was deleted, which ends an abandoned task. Returns the bytes. */
export function requireRoom(directory: string): number {
  const { bfree, blocks, bsize } = statfsSync(directory);
  if (bfree < leastFreeShare * blocks) throw tooFull();
  return (bfree - leastFreeShare * blocks) * bsize;
}

export function tooFull(): MortarError {
  return new MortarError('command-failed', 'its disk is too full for the lists');
}

/** Returns a function to call for each row that is written. */
export function watchRoom(directory: string): () => number {
  let rows = 0;
  return () => {
    rows += 1;
    if (rows % rowsPerCheck === 0) requireRoom(directory);
    return 1;
  };
}

/** Makes the closed database `partial` the list `name`, in place of an earlier one. */
export function publishList(store: ListStore, partial: string, name: string): void {
  const gfid = gfidOfList(store.key, name);
  const [path, handle] = [join(store.directory, partial), handleOf(store.brick, gfid)];
  withOpen(path, (file) => {
    setAttribute(file, attribute.gfid, gfid);
    fsyncSync(file);
  });
  rmSync(handle, { force: true });
  mkdirSync(dirname(handle), { recursive: true });
  linkSync(path, handle);
  withOpen(dirname(handle), fsyncSync);
  renameDurably(store.directory, partial, name);
}

/** Deletes a list and its handle. Call it before the directory is deleted. */
export function deleteList({ brick, directory, key }: ListStore, name: string): void {
  for (const path of [handleOf(brick, gfidOfList(key, name)), join(directory, name)])
    rmSync(path, { force: true });
}

export function renameDurably(directory: string, from: string, to: string): void {
  withOpen(join(directory, from), fsyncSync);
  renameSync(join(directory, from), join(directory, to));
  withOpen(directory, fsyncSync);
}

/** Makes the list at `path` readable as the schema `as`, without locks. */
export function attachList(database: DatabaseSync, path: string, as: string): void {
  database.prepare('ATTACH ? AS ?').run(`${pathToFileURL(path)}?immutable=1`, as);
}

export function withOpen(path: string, use: (descriptor: number) => void): void {
  const descriptor = openSync(path, 'r');
  try {
    use(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
