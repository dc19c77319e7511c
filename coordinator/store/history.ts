// The use of subvolumes in cache.db: one sample per minute for a day, and an hourly median and maximum for a year. This takes at most about
// 43 kB and 270 kB for each subvolume. Old rows are deleted gradually as new ones arrive, because after a clock jump everything would seem
// too old at once. If the file is lost, history and forecasts start again.
import type { Database } from 'better-sqlite3';
import { dayMs, hourMs } from '../../shared/lib/time.ts';
import type { SubvolumeKey } from '../core/cluster/subvolume-key.ts';
import type { HourOfUse } from '../core/forecast/fold-history.ts';
import type { Sample } from '../core/forecast/sample.ts';

/** One day of single samples, plus the hour until they are pruned. */
const samplesKeptMs = 25 * hourMs;
const hoursKeptMs = 366 * dayMs;
/** A subvolume is deleted if another one has collected half a year of hours since its last one. */
const goneAfterHours = 183 * 24;
/** More than one point for each minute of the samples plus one for each hour of a year. */
const mostPoints = 12_000;

export interface HistoryChange {
  readonly at: number;
  readonly samples: readonly { readonly key: SubvolumeKey; readonly sample: Sample }[];
  readonly hours: readonly {
    readonly key: SubvolumeKey;
    readonly hour: HourOfUse;
    /** How long the hours of this key are kept, in ms; a year if missing. */
    readonly keptMs?: number;
  }[];
  /** Subvolumes that no longer exist. */
  readonly gone?: readonly SubvolumeKey[];
}

export interface StoredHistory {
  readonly key: SubvolumeKey;
  readonly hours: HourOfUse[];
  readonly samples: Sample[];
}

export function historyIn(database: Database) {
  const sql = prepareStatements(database);

  const idOf = (key: SubvolumeKey): number | null => sql.getId.get(key)?.id ?? null;
  function idFor(key: SubvolumeKey): number {
    return idOf(key) ?? Number(sql.putId.run(key).lastInsertRowid);
  }

  function drop(id: number | null): void {
    if (id === null) return;
    sql.dropSamples.run(id);
    sql.dropHours.run(id);
    sql.dropId.run(id);
  }

  return {
    /**
     * Stores samples and hours of use. They may be lost with the cache, and the history then starts again. Subvolumes with new hours also
     * lose a few of their oldest rows.
     */
    saveHistory: database.transaction(({ samples, hours, gone = [] }: HistoryChange): void => {
      for (const { key, sample } of samples) {
        sql.putSample.run(idFor(key), sample.at, sample.usedBytes, sample.sizeBytes);
      }
      for (const { key, hour, keptMs = hoursKeptMs } of hours) {
        const id = idFor(key);
        sql.putHour.run(id, hour.at, hour.usedBytes, hour.mostUsedBytes, hour.sizeBytes);
        sql.pruneSamples.run({ id, before: hour.at - samplesKeptMs });
        sql.pruneHours.run({ id, before: hour.at - keptMs });
      }
      for (const key of gone) drop(idOf(key));
    }).deferred,
    /**
     * Everything from `from` to `now` (ms since 1970), oldest first, by key. Subvolumes that have been gone for half a year are deleted
     * first.
     */
    loadHistory: database.transaction((from: number, now: number): StoredHistory[] => {
      // Subvolumes that are gone get no new hours, so their age is measured by the hours of others.
      const goneBefore = sql.getGoneBefore.get()?.at ?? null;
      for (const { id } of goneBefore === null ? [] : sql.getGone.all(goneBefore, goneBefore)) drop(id);
      sql.pruneIds.run();
      return sql.getIds.all().map(({ id, key }) => ({
        key,
        hours: sql.getHours.all(id, from, now),
        samples: sql.getSamples.all(id, from, now + 1),
      }));
    }).deferred,
    /** The use of a subvolume from `from` until before `to`, oldest first: single samples where available, hours before that. */
    usage(key: SubvolumeKey, from: number, to: number): HourOfUse[] {
      const id = idOf(key);
      if (id === null) return [];
      const samplesFrom = sql.firstSample.get(id)?.at ?? Number.MAX_SAFE_INTEGER;
      const hours = sql.getHours.all(id, from, Math.min(to, samplesFrom));
      const samples = sql.getSamples.all(id, from, to);
      return [...hours, ...samples.map((sample) => ({ ...sample, mostUsedBytes: sample.usedBytes }))];
    },
    /** The first hour of each `stepMs` in the same range, oldest first. This reads much less than all hours. */
    sparseUsage(key: SubvolumeKey, from: number, to: number, stepMs: number): HourOfUse[] {
      const id = idOf(key);
      return id === null ? [] : sql.firstHours.all({ id, from, to, stepMs });
    },
  };
}

function prepareStatements(database: Database) {
  return {
    getId: database.prepare<[string], { id: number }>('SELECT id FROM subvolumes WHERE key = ?'),
    putId: database.prepare('INSERT INTO subvolumes (key) VALUES (?)'),
    getIds: database.prepare<[], { id: number; key: SubvolumeKey }>(
      'SELECT id, key FROM subvolumes ORDER BY key',
    ),
    putSample: database.prepare(
      'INSERT OR REPLACE INTO samples (subvolume, at, used, size) VALUES (?, ?, ?, ?)',
    ),
    putHour: database.prepare(
      'INSERT OR REPLACE INTO hours (subvolume, at, used, most, size) VALUES (?, ?, ?, ?, ?)',
    ),
    getSamples: database.prepare<[number, number, number], Sample>(
      `SELECT at, used AS usedBytes, size AS sizeBytes FROM samples
       WHERE subvolume = ? AND at >= ? AND at < ? ORDER BY at LIMIT ${mostPoints}`,
    ),
    firstSample: database.prepare<[number], { at: number }>(
      'SELECT at FROM samples WHERE subvolume = ? ORDER BY at LIMIT 1',
    ),
    // An hour that overlaps the first samples is left out, because the samples cover it.
    getHours: database.prepare<[number, number, number], HourOfUse>(
      `SELECT at, used AS usedBytes, most AS mostUsedBytes, size AS sizeBytes FROM hours
       WHERE subvolume = ? AND at >= ? AND at + 3600000 <= ? ORDER BY at LIMIT ${mostPoints}`,
    ),
    // CROSS JOIN keeps the steps as the outer loop, so only their hours are looked up.
    firstHours: database.prepare<{ id: number; from: number; to: number; stepMs: number }, HourOfUse>(
      `WITH RECURSIVE steps (start) AS (
         SELECT $from UNION ALL SELECT start + $stepMs FROM steps WHERE start + $stepMs < $to)
       SELECT at, used AS usedBytes, most AS mostUsedBytes, size AS sizeBytes
       FROM steps CROSS JOIN hours ON subvolume = $id AND at = (
         SELECT at FROM hours WHERE subvolume = $id AND at >= start AND at < min($to, start + $stepMs)
         ORDER BY at LIMIT 1)
       ORDER BY start`,
    ),
    // Twice the number of rows that an hour adds. This is enough to return to the limit, and a clock that jumps ahead deletes no more than
    // that.
    pruneSamples: pruning(database, 'samples', 2 * 60),
    pruneHours: pruning(database, 'hours', 2),
    getGoneBefore: database.prepare<[], { at: number | null }>(
      `SELECT max((SELECT at FROM hours WHERE subvolume = id ORDER BY at DESC LIMIT 1 OFFSET ${goneAfterHours - 1})) AS at
       FROM subvolumes`,
    ),
    getGone: database.prepare<[number, number], { id: number }>(
      `SELECT id FROM subvolumes WHERE NOT EXISTS (SELECT 1 FROM hours WHERE subvolume = id AND at >= ?)
       AND NOT EXISTS (SELECT 1 FROM samples WHERE subvolume = id AND at >= ?)`,
    ),
    dropSamples: database.prepare('DELETE FROM samples WHERE subvolume = ?'),
    dropHours: database.prepare('DELETE FROM hours WHERE subvolume = ?'),
    dropId: database.prepare('DELETE FROM subvolumes WHERE id = ?'),
    pruneIds: database.prepare(
      `DELETE FROM subvolumes WHERE NOT EXISTS (SELECT 1 FROM samples WHERE subvolume = id)
       AND NOT EXISTS (SELECT 1 FROM hours WHERE subvolume = id)`,
    ),
  };
}

/** Deletes the oldest rows of the subvolume before a time, at most `most` of them. */
function pruning(database: Database, table: 'samples' | 'hours', most: number) {
  return database.prepare<{ id: number; before: number }>(
    `DELETE FROM ${table} WHERE subvolume = $id AND at IN (SELECT at FROM ${table}
     WHERE subvolume = $id AND at < $before ORDER BY at LIMIT ${most})`,
  );
}
