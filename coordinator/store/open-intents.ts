// Opens intents.db. A lost database is never silently replaced: if it is missing or empty although coordinator.pub exists, that is an error
// with a remedy, not an empty cluster. Before another version of Mortar writes to it, a backup is made, so each update can be reverted.

import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Database } from 'better-sqlite3';
import { MortarError } from '../../shared/lib/errors.ts';
import { shellWord } from '../../shared/lib/shell-word.ts';
import { version } from '../../shared/lib/version.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import { listBackups, removeUnfinished, writeBackupNow } from './backups.ts';
import { intentsMigrations } from './migrations.ts';
import { openDatabase } from './open-database.ts';

export interface IntentsPaths {
  readonly intents: string;
  readonly backups: string;
  /** Null for a database in memory. */
  readonly publicKey: string | null;
}

export interface OpenedIntents {
  readonly database: Database;
  /** The backup that was made because another version wrote the database last; null if this version did. */
  readonly backup: string | null;
}

/** Opens it at `paths`. Throws like `openDatabase`, and MortarError('store-unavailable') if it was lost or cannot be backed up. */
export function openIntents({ intents: path, backups, publicKey }: IntentsPaths): OpenedIntents {
  refuseSilentFreshStart(path, publicKey);
  let backup: string | null = null;
  const database = openDatabase({
    path,
    synchronous: 'FULL',
    migrations: intentsMigrations,
    beforeMigrating(database) {
      backup = backUpFirst(database, path, backups);
    },
  });
  return orClose(database, () => {
    // A database that lost its write-ahead log is valid but empty. The key is committed before its public file is written, so the file
    // proves the loss.
    if (publicKey !== null && existsSync(publicKey) && !isFilled(database))
      throw emptyAlthough(path, publicKey);
    // Unreadable backups do not prevent the start. They are reported when the next one is written.
    tryOrNull(() => removeUnfinished(backups));
    const writer = database.prepare("SELECT value FROM meta WHERE key = 'version'").pluck().get();
    if (writer !== version) {
      if (publicKey !== null && isFilled(database)) backup ??= backUpFirst(database, path, backups);
      database.prepare("INSERT OR REPLACE INTO meta (key, value) VALUES ('version', ?)").run(version);
    }
    return { database, backup };
  });
}

/** Returns the result of `open`; closes the database if it fails. */
export function orClose<T>(database: Database, open: () => T): T {
  try {
    return open();
  } catch (error) {
    database.close();
    throw error;
  }
}

function refuseSilentFreshStart(intents: string, publicKey: string | null): void {
  if (publicKey === null || !existsSync(publicKey)) return;
  const isThere = existsSync(intents) && statSync(intents).size > 0;
  if (!isThere) throw emptyAlthough(intents, publicKey);
}

function emptyAlthough(intents: string, publicKey: string): MortarError {
  return new MortarError(
    'store-unavailable',
    `${intents} is missing or empty, but ${publicKey} shows that there was one: ${recoveryAdvice(intents)}`,
  );
}

/** The earlier version may not be able to read later data, so reverting an update needs this backup. */
function backUpFirst(database: Database, path: string, backups: string): string {
  try {
    return writeBackupNow(database, backups, Date.now());
  } catch (error) {
    throw new MortarError(
      'store-unavailable',
      `${path} is of an earlier version and is not changed, because no backup of it could be written into ${backups}: free some space there, or check its owner`,
      { cause: error },
    );
  }
}

function isFilled(database: Database): boolean {
  return database.prepare("SELECT 1 FROM meta WHERE key = 'signing-keys'").get() !== undefined;
}

/** The two remedies for a state directory whose intents.db (at `path`) cannot be used, as the end of a sentence. */
export function recoveryAdvice(path: string): string {
  const directory = dirname(path);
  // On a failing disk, the original error must still be reported.
  const newest = tryOrNull(() => listBackups(join(directory, 'backups'))[0] ?? null);
  const file = newest?.file ?? 'FILE';
  const which = newest === null ? ', with a copy that was kept elsewhere' : ', the newest that is there';
  return `restore a backup (mortar coordinator restore ${shellWord(file)} --state-directory ${shellWord(directory)}${which}); or move it and coordinator.pub out of the directory to start over without policies, plans and keys, after which every server has to join again (mortar join-token create)`;
}
