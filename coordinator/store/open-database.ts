// Opens one SQLite file with an exclusive lock, checks it and upgrades its schema. The lock prevents two coordinators from using one state
// directory. The kernel releases it when the process ends.
import { closeSync, fchmodSync, fstatSync, fsyncSync, openSync } from 'node:fs';
import Database from 'better-sqlite3';
import { MortarError } from '../../shared/lib/errors.ts';

/** SQL, or a function for what SQL cannot express. */
export type Migration = string | ((database: Database.Database) => void);

export interface DatabaseShape {
  /** A file, or ':memory:'. */
  readonly path: string;
  /** FULL: a finished commit survives a power failure. NORMAL: it survives a crash of the process. */
  readonly synchronous: 'FULL' | 'NORMAL';
  readonly migrations: readonly Migration[];
  /** The other way, besides installing a newer Mortar, if that has written the file. */
  readonly whenNewer?: string;
  /** Called before an older database is upgraded; if it throws, the database stays unchanged. */
  readonly beforeMigrating?: (database: Database.Database) => void;
}

/**
 * Opens the database. Throws better-sqlite3's SqliteError if SQLite refuses or the file fails its check, and
 * MortarError('store-unavailable') if it was written by a newer Mortar. Nothing is changed in either case.
 */
export function openDatabase(shape: DatabaseShape): Database.Database {
  if (shape.path !== ':memory:') createForOwner(shape.path);
  // 1 s: long enough for a backup tool that reads briefly, short enough to report a second coordinator at once.
  const database = new Database(shape.path, { timeout: 1000 });
  try {
    database.pragma('locking_mode = EXCLUSIVE');
    database.pragma('journal_mode = WAL');
    database.pragma(`synchronous = ${shape.synchronous}`);
    // SQLite takes the lock at the first write. Taking it here reports a conflict at the start instead of later.
    database.exec('BEGIN IMMEDIATE; COMMIT');
    check(database);
    migrate(database, shape);
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

/** A database with its possible side files. */
export function databaseFiles(path: string): string[] {
  return ['', '-wal', '-shm'].map((side) => `${path}${side}`);
}

/** Returns the result of `work`, and closes `database` in any case. */
export function closing<T>(database: Database.Database, work: (database: Database.Database) => T): T {
  try {
    return work(database);
  } finally {
    database.close();
  }
}

/** Whether `error` says that another process has the database open. */
export function isInUse(error: unknown): boolean {
  return isSqliteError(error) && busyCodes.test(error.code);
}

/**
 * Whether `error`, thrown by openDatabase, means that this version cannot use the file: it is damaged, belongs to another program or a
 * newer Mortar, or a migration fails on it.
 */
export function isDamage(error: unknown): boolean {
  return isCorrupt(error) || error instanceof UnknownShapeError;
}

/** Whether `error`, thrown by openDatabase, means that no version can use the file. */
export function isCorrupt(error: unknown): boolean {
  return isSqliteError(error) && damageCodes.test(error.code);
}

/**
 * Converts an SQLite error at `path` to MortarError('store-unavailable') with a remedy; for a damaged file `whenDamaged` provides it. Other
 * errors are returned unchanged.
 */
export function storeError(path: string, error: unknown, whenDamaged: (path: string) => string): unknown {
  if (!isSqliteError(error)) return error;
  const advice = damageCodes.test(error.code) ? `is damaged: ${whenDamaged(path)}` : adviceFor(error);
  return new MortarError('store-unavailable', `${path} ${advice}`, { cause: error });
}

function isSqliteError(error: unknown): error is Error & { code: string } {
  return error instanceof Database.SqliteError;
}

function adviceFor(error: { code: string }): string {
  if (busyCodes.test(error.code)) {
    return 'is in use by another process: only one coordinator may run on a state directory; stop the other one first';
  }
  if (/^SQLITE_FULL/.test(error.code))
    return 'cannot be written: its filesystem is full; free some space there';
  return 'cannot be opened or written: check the directory, its owner and its disk';
}

/** The numeric value of SQLITE_CORRUPT. */
const corrupt = 11;
const busyCodes = /^SQLITE_(BUSY|LOCKED)/;
const damageCodes = /^SQLITE_(CORRUPT|NOTADB|ERROR)/;

/** The file is a database, but not one that this version can read. */
class UnknownShapeError extends MortarError {
  constructor(message: string) {
    super('store-unavailable', message);
  }
}

/**
 * Creates the file for SQLite. It contains the signing key, so only the owner may read it; SQLite gives its side files the same mode.
 * Throws MortarError('store-unavailable').
 */
export function createForOwner(path: string): void {
  try {
    const file = openSync(path, 'a', 0o600);
    try {
      const { mode, uid } = fstatSync(file);
      // A copied file may have a different mode.
      if ((mode & 0o077) !== 0 && uid === process.geteuid?.()) fchmodSync(file, 0o600);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    throw new MortarError(
      'store-unavailable',
      `${path} cannot be created or written: check the directory, its owner and its disk`,
      { cause: error },
    );
  }
}

function check(database: Database.Database): void {
  const problems = database.prepare('PRAGMA quick_check(1)').pluck().all();
  if (problems.length === 1 && problems[0] === 'ok') return;
  const sentence = problems.join('; ');
  // The check reports unreadable pages in the same way as damaged ones, so the error code tells them apart.
  const code = Number(/error code=(\d+)/.exec(sentence)?.[1] ?? corrupt);
  throw new Database.SqliteError(sentence, (code & 0xff) === corrupt ? 'SQLITE_CORRUPT' : 'SQLITE_IOERR');
}

function migrate(database: Database.Database, shape: DatabaseShape): void {
  const version = Number(database.pragma('user_version', { simple: true }));
  const newest = shape.migrations.length;
  // Each migration is committed together with its version, so a database with tables but no version belongs to another program.
  if (version === 0 && database.prepare('SELECT 1 FROM sqlite_schema').get() !== undefined) {
    throw new UnknownShapeError(`${shape.path} is the database of another program: move it away`);
  }
  if (version > newest) {
    throw new UnknownShapeError(
      `${shape.path} was written by a newer Mortar (its format is ${version}, and this one knows ${newest}): install that version or a newer one, or ${shape.whenNewer ?? 'restore the backup that was written before the update'}`,
    );
  }
  if (version > 0 && version < newest) shape.beforeMigrating?.(database);
  for (const [from, migration] of [...shape.migrations.entries()].slice(version)) {
    database.transaction(() => {
      if (typeof migration === 'string') database.exec(migration);
      else migration(database);
      database.pragma(`user_version = ${from + 1}`);
    })();
  }
}

/** Syncs a file's content or a directory's entries to disk, so they survive a power failure. */
export function syncNow(path: string): void {
  const handle = openSync(path, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
}
