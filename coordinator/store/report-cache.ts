// cache.db contains the history (history.ts), notifications (notifications.ts), since when findings are known, and the last report of each
// server, so a restarted coordinator knows the cluster at once. It may be deleted at any time, so a damaged file is set aside and a failed
// write is only logged.

import { existsSync, renameSync, rmSync } from 'node:fs';
import type { Database } from 'better-sqlite3';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { withAllSections } from '../../shared/model/report/keep-report.ts';
import { Report } from '../../shared/model/report/report.ts';
import type { Log } from '../../shared/runtime/log.ts';
import type { KnownFinding } from '../core/health/follow-findings.ts';
import { historyIn } from './history.ts';
import { cacheMigrations } from './migrations.ts';
import { type NotificationChange, notificationsIn } from './notifications.ts';
import { type DatabaseShape, isCorrupt, openDatabase, storeError } from './open-database.ts';
import type { StoredReport } from './store.ts';
import { rowReaderOf } from './stored-json.ts';

/** More servers than any pool has; the limit protects against agents with invented names. */
const maxReports = 10_000;

/** A file that is damaged repeatedly is on a failing disk, which the copies must not fill. */
const mostAside = 10;

const readReport = rowReaderOf(Report, withAllSections);

/** Opens the cache in the file `path` (or ':memory:'). If that fails, the cache is in memory until the next start. */
export function openReportCache(path: string, log: Log) {
  const { database, problem } = openOrGoWithout(path, log);
  const put = database.prepare('INSERT OR REPLACE INTO reports (server, report_at, report) VALUES (?, ?, ?)');
  const prune = database.prepare(
    `DELETE FROM reports WHERE server IN (SELECT server FROM reports ORDER BY report_at DESC LIMIT -1 OFFSET ${maxReports})`,
  );
  const select = database.prepare<[], { server: string; report_at: number; report: string }>(
    `SELECT * FROM reports ORDER BY server LIMIT ${maxReports}`,
  );
  const drop = database.prepare<[string]>('DELETE FROM reports WHERE server = ?');
  const count = database.prepare<[], number>('SELECT count(*) FROM reports').pluck();
  const putAll = database.transaction((reports: Iterable<StoredReport>) => {
    let bytes = 0;
    for (const { report, reportAt } of reports) {
      const text = JSON.stringify(report);
      put.run(report.server, reportAt, text);
      bytes += text.length;
    }
    if ((count.get() ?? 0) > maxReports) prune.run();
    return bytes;
  });
  const dropFindings = database.prepare('DELETE FROM findings');
  const putFinding = database.prepare<KnownFinding>(
    'INSERT INTO findings (code, subject, since, gone_at) VALUES (@code, @subject, @since, @goneAt)',
  );
  const selectFindings = database.prepare<[], KnownFinding>(
    'SELECT code, subject, since, gone_at AS goneAt FROM findings ORDER BY code, subject',
  );
  const putFindings = database.transaction((known: readonly KnownFinding[]) => {
    dropFindings.run();
    for (const one of known) putFinding.run(one);
  });
  const notifications = notificationsIn(database);
  let isFailing = false;

  /** An alert that is forgotten in a power failure never gets its all-clear. */
  function saveNotifications(change: NotificationChange): void {
    if (change.told !== undefined) database.pragma('synchronous = FULL');
    try {
      notifications.save(change);
    } finally {
      database.pragma('synchronous = NORMAL');
    }
  }

  /** Logs only the first of consecutive failures, because every write is repeated after a few seconds. */
  function attempt(write: () => void): void {
    try {
      write();
      isFailing = false;
    } catch (error) {
      if (!isFailing)
        log.warn({ path, error: describeError(error) }, 'reports cannot be cached; going on without');
      isFailing = true;
    }
  }

  return {
    ...historyIn(database),
    /** Why the caches are only in memory until the next start; null if they are not. */
    cacheProblem: (): string | null => problem,
    /** Stores the last report of each server, and returns about how many bytes they have. A failure is only logged: agents send new ones. */
    saveReports(reports: Iterable<StoredReport>): number {
      let bytes = 0;
      // In memory they would take space and never be read.
      if (problem === null)
        attempt(() => {
          bytes = putAll.immediate(reports);
        });
      return bytes;
    },
    /** Passes each report through `intern` before it reads the next, because all of a large pool do not fit in memory. */
    loadReports(intern: (report: Report) => Report = (report) => report): StoredReport[] {
      const reports: StoredReport[] = [];
      for (const row of select.iterate()) {
        const report = readReport(row.report);
        if ('value' in report) reports.push({ report: intern(report.value), reportAt: row.report_at });
        else
          log.info(
            { path, server: row.server, problem: report.problem },
            'a cached report is not usable; its agent will send another',
          );
      }
      return reports;
    },
    dropReport: (server: ServerName): void => attempt(() => drop.run(server)),
    /** Replaces all earlier data. A failure is logged, and the next change is saved with all data. */
    saveFindings: (known: readonly KnownFinding[]): void => attempt(() => putFindings.immediate(known)),
    loadFindings: (): KnownFinding[] => selectFindings.all(),
    /** A failure is logged; affected notifications may be sent again. */
    saveNotifications: (change: NotificationChange): void => attempt(() => saveNotifications(change)),
    loadNotifications: notifications.load,
    copyCache: (file: string): Promise<unknown> => database.backup(file),
    close: (): void => void database.close(),
  };
}

/** The file may be intact, with a year of history, so it stays as it is for the next start. */
function openOrGoWithout(path: string, log: Log): { database: Database; problem: string | null } {
  try {
    return { database: openOrRecreate(path, log), problem: null };
  } catch (cause) {
    const error = cacheError(path, cause);
    if (!(error instanceof MortarError)) throw error;
    const problem = describeError(error);
    log.error({ path, error: problem }, 'the report cache cannot be opened; going on without it');
    return { database: openDatabase(shapeOf(':memory:')), problem };
  }
}

function shapeOf(path: string): DatabaseShape {
  const whenNewer = 'move the file away to begin a new history';
  return { path, synchronous: 'NORMAL', migrations: cacheMigrations, whenNewer };
}

function openOrRecreate(path: string, log: Log): Database {
  try {
    return openDatabase(shapeOf(path));
  } catch (error) {
    // An intact file stays where it is: a newer version has written it, and its history counts again when that version returns.
    if (!isCorrupt(error) || !existsSync(path)) throw error;
    const aside = setAside(path);
    log.warn(
      { path, aside, error: describeError(error) },
      'the report cache was not usable and was recreated',
    );
    return openDatabase(shapeOf(path));
  }
}

/** An error of the cache at `path`, with a remedy; see storeError. */
export function cacheError(path: string, error: unknown): unknown {
  return storeError(
    path,
    error,
    () => 'start the coordinator again, which sets it aside and begins a new one',
  );
}

/** Each has its own name, because the first may be the one with the history. */
function setAside(path: string): string {
  const names = Array.from(
    { length: mostAside },
    (_, index) => `${path}.damaged${index === 0 ? '' : `-${index + 1}`}`,
  );
  const aside = names.find((name) => !existsSync(name));
  if (aside === undefined)
    throw new MortarError(
      'store-unavailable',
      `${path} is damaged, and ${mostAside} damaged ones lie beside it: the disk may be failing; move them away and start the coordinator again`,
    );
  try {
    renameSync(path, aside);
    for (const side of ['-wal', '-shm']) rmSync(`${path}${side}`, { force: true });
  } catch (error) {
    throw new MortarError('store-unavailable', `${path} is damaged and cannot be moved aside`, {
      cause: error,
    });
  }
  return aside;
}
