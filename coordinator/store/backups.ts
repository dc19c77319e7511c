// Writes backups of intents.db while the coordinator runs. Each is one plain SQLite file, consistent and checked, and gets its final name
// only when it is complete. It contains the signing key, so only its owner may read it, like the database itself.
import { mkdirSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import BetterSqlite, { type Database } from 'better-sqlite3';
import { assert } from '../../shared/lib/assert.ts';
import { systemCodeOf } from '../../shared/lib/errors.ts';
import { syncPath } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { closing, createForOwner, syncNow } from './open-database.ts';

/** One backup a day for a month. */
const keptBackups = 30;
/**
 * The maximum total size. The backups are next to the database, which needs the space. Usually each has some MB, but 250 MB are possible.
 */
const mostBytes = 1024 ** 3;

/** One backup; `file` is its absolute path. */
export interface Backup {
  readonly file: string;
  readonly sizeBytes: number;
  /** When it was started, ms since 1970: later changes may be missing. */
  readonly at: number;
}

/**
 * Writes a backup of `database` into `directory`, and removes the oldest ones beyond the limits of thirty backups and 1 GiB. It contains
 * everything that was committed before the call. Throws errors of SQLite and the file system.
 */
export async function writeBackup(database: Database, directory: string, now: number): Promise<Backup> {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const file = join(directory, nameOf(now));
  const partial = `${file}.partial`;
  rmSync(partial, { force: true });
  createForOwner(partial);
  try {
    await database.backup(partial);
    check(partial);
    await syncPath(systemFilesystem, partial);
    renameSync(partial, file);
  } finally {
    rmSync(partial, { force: true });
  }
  await syncPath(systemFilesystem, directory);
  removeOldest(directory);
  return { file, sizeBytes: statSync(file).size, at: now };
}

/** The same, synchronously, while nothing else uses `database`. Returns the path of the backup. */
export function writeBackupNow(database: Database, directory: string, now: number): string {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const file = join(directory, nameOf(now));
  const partial = `${file}.partial`;
  removeUnfinished(directory);
  try {
    createForOwner(partial);
    database.prepare('VACUUM INTO ?').run(partial);
    check(partial);
    syncNow(partial);
    renameSync(partial, file);
  } finally {
    rmSync(partial, { force: true });
  }
  syncNow(directory);
  removeOldest(directory);
  return file;
}

/** Removes the unfinished backups of killed processes, each as large as the database. There must be no active writer. */
export function removeUnfinished(directory: string): void {
  for (const name of readdirOrNone(directory))
    if (/^intents-.*\.partial/.test(name)) rmSync(join(directory, name), { force: true });
}

/** The newest backup is kept, however large. */
function removeOldest(directory: string): void {
  let bytes = 0;
  for (const [index, { file, sizeBytes }] of listBackups(directory).entries()) {
    bytes += sizeBytes;
    if (index >= keptBackups || (index > 0 && bytes > mostBytes)) rmSync(file, { force: true });
  }
}

/** The backups in `directory`, newest first; empty if the directory does not exist. */
export function listBackups(directory: string): Backup[] {
  return namesIn(directory).map((name) => {
    const file = join(directory, name);
    return { file, sizeBytes: statSync(file).size, at: timeOf(name) };
  });
}

/** Without a write-ahead log, so the backup is a single file. */
function check(path: string): void {
  closing(new BetterSqlite(path), (copy) => {
    copy.pragma('journal_mode = DELETE');
    const problems = copy.prepare('PRAGMA quick_check(1)').pluck().all();
    assert(problems[0] === 'ok', `the backup ${path} does not pass the check: ${problems.join('; ')}`);
  });
}

const backupName = /^intents-(\d{4}-\d\d-\d\dT)(\d\d)-(\d\d)-(\d\d)-(\d{3}Z)\.db$/;

/** `intents-2026-11-21T14-05-07-123Z.db`: sorts by time, and needs no quoting in a shell. */
function nameOf(now: number): string {
  return `intents-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}.db`;
}

function timeOf(name: string): number {
  return Date.parse(name.replace(backupName, '$1$2:$3:$4.$5'));
}

function namesIn(directory: string): string[] {
  return readdirOrNone(directory)
    .filter((name) => backupName.test(name))
    .sort()
    .reverse();
}

function readdirOrNone(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch (error) {
    if (systemCodeOf(error) === 'ENOENT') return [];
    throw error;
  }
}
