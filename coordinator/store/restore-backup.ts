// Replaces intents.db by a backup while no coordinator runs. The cluster has changed since the backup: a running plan may have ended, or an
// `auto` policy may have been turned off. So the restored state is frozen, and nothing is ordered before an operator has checked and
// unfrozen it.
import { chownSync, copyFileSync, existsSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import BetterSqlite from 'better-sqlite3';
import { describeError, MortarError, systemCodeOf } from '../../shared/lib/errors.ts';
import { hourMs } from '../../shared/lib/time.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { endedGroupDirectory, groupAdvice, type MemberFile, readMemberFile, storedGroupIn } from './group.ts';
import { intentsIn } from './intents.ts';
import { journalIn } from './journal.ts';
import { endedIn, membersBefore, withoutDeletions } from './lasting-ends.ts';
import { cacheMigrations, intentsMigrations } from './migrations.ts';
import { closing, databaseFiles, isDamage, isInUse, openDatabase, syncNow } from './open-database.ts';
import { discardPrepared } from './replace-state.ts';
import { stageAdopted } from './restore-adopted.ts';
import { type KnownMembers, restoreMembers } from './restore-members.ts';
import { forgetLog } from './writes.ts';

/** The number of replaced databases that are kept. It allows an operator to try several backups without losing the original database. */
const keptReplaced = 10;
/** The state of a coordinator that was stopped longer ago than this is treated like a backup. */
const currentMs = hourMs;
/** Backups in an older format were made with the promise that their servers return without a confirmation. */
const firstHoldingFormat = 12;

export interface Restored {
  /** The restored open plans, and volumes with their own policy. */
  readonly openPlans: number;
  readonly policies: number;
  /** The number of API tokens in the backup. They are revoked, because some may have been revoked since. */
  readonly revokedTokens: number;
  /** The servers that stay off the bus until an operator confirms them. */
  readonly unconfirmed: readonly ServerName[];
  /** False if a stopped coordinator was moved, because nothing can have changed since. */
  readonly isFrozen: boolean;
  /** The new path of the previous database; null if there was none. */
  readonly replaced: string | null;
  /** The address at which servers look for the coordinator; null for a backup of an earlier version. */
  readonly address: string | null;
}

/**
 * Restores the backup `source` into the state directory `directory`; `now` is ms since 1970. `source` may also be the whole state directory
 * of a coordinator, which continues normally if it was stopped recently. Throws MortarError without changing anything: `bad-input` if it is
 * not a usable backup, `not-found` if the directory does not exist, `conflict` while a coordinator uses it, or if `source` is of a group and
 * `endsGroup` is not set.
 */
export function restoreBackup(
  source: string,
  directory: string,
  now: number,
  { endsGroup = false }: { endsGroup?: boolean } = {},
): Restored {
  if (!existsSync(directory)) {
    throw new MortarError(
      'not-found',
      `the state directory ${directory} does not exist: create it, or add --state-directory with the value of state_directory in coordinator.toml`,
    );
  }
  const intents = join(directory, 'intents.db');
  refuseWhileInUse(intents);
  const isWhole = statSync(source, { throwIfNoEntry: false })?.isDirectory() === true;
  const staged = { intents: `${intents}.restoring`, cache: join(directory, 'cache.db.restoring') };
  const stagedAdopted = join(directory, 'adopted.restoring');
  const removeStaged = () => {
    for (const path of [...Object.values(staged).flatMap(databaseFiles), stagedAdopted])
      rmSync(path, { recursive: true, force: true });
  };
  // SQLite would apply the write-ahead log of a killed restore to the new copy.
  removeStaged();
  try {
    const isRecent = isWhole && stageCache(join(source, 'cache.db'), staged.cache, now);
    const file = isWhole ? join(source, 'intents.db') : source;
    const member = readMemberFile(directory) ?? (isWhole ? readMemberFile(source) : null);
    const former = readMemberFile(directory, endedGroupDirectory);
    const lasting = { before: membersBefore(intents), ended: endedIn(intents, endsGroup) };
    const restored = stage(file, staged.intents, { now, isRecent, member, former, endsGroup, ...lasting });
    // On the reinstalled host of a member, this would make a working group set its newer state aside.
    if (restored.isOfGroup && !endsGroup)
      throw new MortarError('conflict', `${source} belongs to a group of coordinators. ${groupAdvice}`);
    const { uid, gid } = statSync(directory);
    const names = isRecent ? (['intents', 'cache'] as const) : (['intents'] as const);
    for (const name of names) {
      chownSync(staged[name], uid, gid);
      syncNow(staged[name]);
    }
    // Named by time, so the original database is kept even if the wrong backup is restored first.
    const ending = `.replaced-${new Date(now).toISOString().replaceAll(/[:.]/g, '-')}`;
    const replaced = existsSync(intents) ? `${intents}${ending}` : null;
    // The backup contains the certificate by which servers recognize the coordinator; the next start writes it from there.
    const others = [restored.hasCertificate ? ['tls'] : [], isRecent ? databaseFiles('cache.db') : []].flat();
    const hasAdopted = isWhole && stageAdopted(source, stagedAdopted);
    // It would replace the restored state at the next start.
    discardPrepared(directory);
    // The old database is moved first, and the restored one is put in place last. A crash in between leaves no database, which prevents a
    // coordinator from starting, and never a database with the log of another.
    for (const name of [...databaseFiles('intents.db'), ...others, ...(hasAdopted ? ['adopted'] : [])]) {
      const path = join(directory, name);
      if (existsSync(path)) renameSync(path, path.replace(/(-wal|-shm)?$/, `${ending}$1`));
    }
    if (isRecent) renameSync(staged.cache, join(directory, 'cache.db'));
    if (hasAdopted) renameSync(stagedAdopted, join(directory, 'adopted'));
    renameSync(staged.intents, intents);
    syncNow(directory);
    forgetOldest(directory);
    const { hasCertificate: _, isOfGroup: __, ...counts } = restored;
    return { ...counts, replaced };
  } finally {
    removeStaged();
  }
}

/** The names that `restoreBackup` uses, which sort by time. */
const replacedName =
  /^(intents\.db|cache\.db|tls|adopted)\.replaced-(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-\d{3}Z)(-wal|-shm)?$/;

function refuseWhileInUse(intents: string): void {
  if (!existsSync(intents)) return;
  try {
    // Closing it also merges its write-ahead log, so the replaced database is one complete file.
    openDatabase({ path: intents, synchronous: 'FULL', migrations: [] }).close();
  } catch (error) {
    // Other errors do not matter, because the database is being replaced.
    if (!isInUse(error)) return;
    throw new MortarError(
      'conflict',
      `${intents} is in use: stop the coordinator first (systemctl stop mortar-coordinator)`,
      { cause: error },
    );
  }
}

/** Copies a database and its write-ahead log, which remains if a coordinator was killed. */
function copyDatabase(file: string, staged: string): void {
  copyFileSync(file, staged);
  if (existsSync(`${file}-wal`)) copyFileSync(`${file}-wal`, `${staged}-wal`);
}

/** Whether the coordinator whose cache is at `file` ran recently, by its last report; false if unreadable. Leaves a copy at `staged`. */
function stageCache(file: string, staged: string, now: number): boolean {
  if (!existsSync(file)) return false;
  copyDatabase(file, staged);
  let database: BetterSqlite.Database;
  try {
    database = openDatabase({ path: staged, synchronous: 'FULL', migrations: cacheMigrations });
  } catch (error) {
    if (isDamage(error)) return false;
    throw error;
  }
  return closing(database, () => {
    const heardAt = Number(database.prepare('SELECT max(report_at) FROM reports').pluck().get() ?? 0);
    database.pragma('journal_mode = DELETE');
    return Math.abs(now - heardAt) < currentMs;
  });
}

interface Circumstances {
  readonly now: number;
  readonly isRecent: boolean;
  readonly endsGroup: boolean;
  readonly before: KnownMembers | null;
  readonly ended: readonly string[];
  /** This host in its present group, and in the last one that ended. */
  readonly member: MemberFile | null;
  readonly former: MemberFile | null;
}

/** Prepares a copy of the backup at `staged`, checked and upgraded. If it is not current, it is frozen, and its tokens are removed. */
function stage(
  file: string,
  staged: string,
  { now, isRecent, before, ended, member, former, endsGroup }: Circumstances,
): Omit<Restored, 'replaced'> & { hasCertificate: boolean; isOfGroup: boolean } {
  try {
    copyDatabase(file, staged);
  } catch (error) {
    const why = systemCodeOf(error) === 'ENOENT' ? 'there is no such file' : 'it cannot be read';
    throw new MortarError('bad-input', `${file} cannot be restored: ${why}`, { cause: error });
  }
  try {
    const format = formatOf(staged);
    const database = openDatabase({ path: staged, synchronous: 'FULL', migrations: intentsMigrations });
    return closing(database, () => {
      const intents = intentsIn(database, journalIn(database));
      const { intent, plans, policies, sharing } = intents.load();
      const isOfGroup = intents.knownSecret('group') !== null;
      // A member of a group may lack the newest changes, however recently it ran.
      const isCurrent = isRecent && !isOfGroup;
      const freezeReason = `restored from a backup (${file}): look at policies, plans and what is declared (mortar diff), then mortar thaw`;
      const message = isCurrent ? `moved here from ${file}` : `restored from ${file} and frozen`;
      intents.save({
        ...(isCurrent
          ? {}
          : { intent: { ...intent, isFrozen: true, isRestored: true, freezeReason, changedAt: now } }),
        ...(isCurrent ? {} : withoutDeletions(sharing, [...plans.values()], now)),
        journal: [{ at: now, plan: null, event: 'restored', message }],
      });
      const isTrusted = isCurrent || format < firstHoldingFormat;
      const unconfirmed = restoreMembers(database, before, { isTrusted, now });
      ended.forEach(storedGroupIn(database).noteEnd);
      storedGroupIn(database).noteUnsure(endsGroup ? 0 : now);
      if (endsGroup) storedGroupIn(database).noteAlone(now);
      if (isOfGroup) intents.set('bus-keys-ended', intents.knownSecret('bus-keys') ?? '');
      // The log of its group has continued since.
      forgetLog(database, member ?? (isOfGroup ? former : null));
      const place = intents.knownSecret('place');
      const open = [...plans.values()].filter(({ endedAt }) => endedAt === null);
      const revokedTokens = isCurrent ? 0 : revokeTokens(database);
      database.pragma('journal_mode = DELETE');
      return {
        openPlans: open.length,
        policies: policies.size,
        revokedTokens,
        unconfirmed,
        isFrozen: !isCurrent,
        isOfGroup,
        hasCertificate: intents.knownSecret('certificate') !== null,
        address: place === null ? null : JSON.parse(place).host,
      };
    });
  } catch (error) {
    throw new MortarError('bad-input', `${file} cannot be restored: ${whyNot(error, staged, file)}`, {
      cause: error,
    });
  }
}

/**
 * Deletes all tokens, because some may have been revoked or used since; join tokens are valid only for hours. Returns the number of API
 * tokens.
 */
function revokeTokens(database: BetterSqlite.Database): number {
  database.prepare('DELETE FROM join_tokens').run();
  return database.prepare('DELETE FROM tokens').run().changes;
}

/** Refuses the file of another program, or an empty one, which would otherwise be "migrated" into an empty coordinator. */
function formatOf(path: string): number {
  return closing(new BetterSqlite(path, { readonly: true }), (database) => {
    const tables = database
      .prepare("SELECT name FROM sqlite_schema WHERE name IN ('meta', 'plans', 'journal')")
      .all();
    const key =
      tables.length === 3 && database.prepare("SELECT 1 FROM meta WHERE key = 'signing-keys'").get();
    if (!key) throw new MortarError('bad-input', 'it is not a backup of a coordinator');
    return Number(database.pragma('user_version', { simple: true }));
  });
}

function whyNot(error: unknown, staged: string, file: string): string {
  if (error instanceof BetterSqlite.SqliteError) return `it is damaged or no database (${error.message})`;
  return describeError(error).replaceAll(staged, file);
}

/** Deletes the oldest replaced databases: each is as large and as secret as the current one. */
function forgetOldest(directory: string): void {
  const replaced = readdirSync(directory).flatMap((name) => {
    const time = replacedName.exec(name)?.[2];
    return time === undefined ? [] : [{ name, time }];
  });
  const kept = [...new Set(replaced.map(({ time }) => time))].sort().slice(-keptReplaced);
  for (const { name, time } of replaced)
    if (!kept.includes(time)) rmSync(join(directory, name), { recursive: true, force: true });
}
