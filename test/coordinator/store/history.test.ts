// What cache.db keeps of how subvolumes were used: a day in samples, a year in hours, bounded, and nothing of it is dear.
import { statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { describe, expect, test } from 'vitest';
import type { SubvolumeKey } from '../../../coordinator/core/cluster/subvolume-key.ts';
import { historyIn } from '../../../coordinator/store/history.ts';
import { cacheMigrations } from '../../../coordinator/store/migrations.ts';
import { openStore, type Store } from '../../../coordinator/store/open-store.ts';
import { inStateDirectory, recordingLog } from './samples.ts';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const start = 20_000 * dayMs;
const one = 'aaaa gluster1:/bricks/b1/vol1' as SubvolumeKey;
const other = 'bbbb gluster2:/bricks/b1/vol1' as SubvolumeKey;
const sizeBytes = 10 * 1024 ** 4;

const openMemory = () => openStore({ directory: ':memory:', log: recordingLog().log });

function saveSample(store: Store, key: SubvolumeKey, at: number): void {
  store.saveHistory({ at, samples: [{ key, sample: { at, usedBytes: at - start, sizeBytes } }], hours: [] });
}

function saveHour(store: Store, key: SubvolumeKey, at: number): void {
  const hour = { at, usedBytes: at - start, mostUsedBytes: at - start + 5, sizeBytes };
  store.saveHistory({ at: at + 3 * hourMs, samples: [], hours: [{ key, hour }] });
}

test('what was saved is loaded, by subvolume, oldest first', () => {
  const store = openMemory();
  for (const minute of [2, 1, 3]) saveSample(store, one, start + minute * minuteMs);
  saveSample(store, other, start);
  saveHour(store, other, start - 5 * hourMs);
  const loaded = store.loadHistory(start - dayMs, start + hourMs);
  expect(
    loaded.map(({ key, hours, samples }) => [key, hours.length, samples.map(({ at }) => at - start)]),
  ).toEqual([
    [one, 0, [minuteMs, 2 * minuteMs, 3 * minuteMs]],
    [other, 1, [0]],
  ]);
});

test('use is told in samples as far as there are, and in hours before that', () => {
  const store = openMemory();
  for (let hour = 0; hour < 6; hour += 1) saveHour(store, one, start + hour * hourMs);
  saveSample(store, one, start + 3.5 * hourMs);
  saveSample(store, one, start + 4 * hourMs);
  const points = store.usage(one, start + hourMs, start + 10 * hourMs);
  expect(points.map(({ at }) => (at - start) / hourMs)).toEqual([1, 2, 3.5, 4]);
  expect(store.usage(one, start + hourMs, start + 2 * hourMs)).toMatchObject([{ mostUsedBytes: hourMs + 5 }]);
  expect(store.usage(other, 0, start)).toEqual([]);
});

test('the number of queries does not grow with the number of steps', () => {
  const queries: unknown[] = [];
  const database = new Database(':memory:', { verbose: (query) => queries.push(query) });
  const history = historyIn(database.exec(cacheMigrations.join('')));
  const hour = { at: start, usedBytes: 1, mostUsedBytes: 2, sizeBytes: 3 };
  history.saveHistory({ at: start, samples: [], hours: [{ key: one, hour }] });
  queries.length = 0;
  expect(history.sparseUsage(one, start - 9 * hourMs, start + 9 * hourMs, hourMs / 7)).toEqual([hour]);
  expect(queries.length).toBe(2);
});

test('a long time can be read in steps', () => {
  const store = openMemory();
  for (let hour = 0; hour < 10; hour += 1) saveHour(store, one, start + hour * hourMs);
  const points = store.sparseUsage(one, start - 4 * hourMs, start + 9 * hourMs, 4 * hourMs);
  expect(points.map(({ at }) => (at - start) / hourMs)).toEqual([0, 4, 8]);
  expect(store.sparseUsage(other, start, start + 9 * hourMs, hourMs)).toEqual([]);
});

describe('nothing grows for ever', () => {
  const hoursOfHalfAYear = (key: SubvolumeKey, from: number) =>
    Array.from({ length: 183 * 24 }, (_, hour) => ({
      key,
      hour: { at: from + hour * hourMs, usedBytes: 1, mostUsedBytes: 1, sizeBytes },
    }));

  test('samples go after a day and hours after a year, as new hours come', () => {
    const store = openMemory();
    for (let minute = 0; minute < 180; minute += 1) saveSample(store, one, start + minute * minuteMs);
    for (let hour = 0; hour < 3; hour += 1) saveHour(store, one, start + hour * hourMs);
    for (let hour = 0; hour < 3; hour += 1) saveHour(store, one, start + 367 * dayMs + hour * hourMs);
    const [kept] = store.loadHistory(0, start + 400 * dayMs);
    expect(kept?.hours.map(({ at }) => (at - start) / dayMs)).toEqual([367, 367 + 1 / 24, 367 + 2 / 24]);
    expect(kept?.samples).toEqual([]);
  });

  test('hours go earlier if they are to be kept for less than a year', () => {
    const store = openMemory();
    for (let day = 0; day < 40; day += 1) {
      const hour = { at: start + day * dayMs, usedBytes: 1, mostUsedBytes: 1, sizeBytes };
      store.saveHistory({ at: hour.at, samples: [], hours: [{ key: one, hour, keptMs: 28 * dayMs }] });
    }
    expect(store.loadHistory(0, start + 41 * dayMs)[0]?.hours).toHaveLength(29);
  });

  test('a subvolume that is gone leaves nothing behind when another has half a year of hours since', () => {
    const store = openMemory();
    saveHour(store, one, start);
    store.saveHistory({ at: start, samples: [], hours: hoursOfHalfAYear(other, start + hourMs).slice(1) });
    expect(store.loadHistory(0, start + 400 * dayMs)).toHaveLength(2);
    saveHour(store, other, start + 184 * dayMs);
    expect(store.loadHistory(0, start + 400 * dayMs).map(({ key }) => key)).toEqual([other]);
  });

  test('a clock that is years ahead for an hour deletes two hours at the most, and a restart by it nothing', () => {
    const store = openMemory();
    for (let hour = 0; hour < 48; hour += 1) {
      saveHour(store, one, start + hour * hourMs);
    }
    saveHour(store, one, start + 4000 * dayMs);
    store.loadHistory(0, start + 4001 * dayMs);
    const [kept] = store.loadHistory(0, start + 3 * dayMs);
    expect(kept?.hours).toHaveLength(46);
  });

  test('a subvolume takes the room that the documentation says', () => {
    inStateDirectory((directory) => {
      const store = openStore({ directory, log: recordingLog().log });
      const samples = Array.from({ length: 25 * 60 }, (_, minute) => ({
        key: one,
        sample: { at: start + minute * minuteMs, usedBytes: sizeBytes - minute, sizeBytes },
      }));
      const hours = Array.from({ length: 366 * 24 }, (_, hour) => ({
        key: one,
        hour: { at: start + hour * hourMs, usedBytes: sizeBytes - hour, mostUsedBytes: sizeBytes, sizeBytes },
      }));
      store.saveHistory({ at: start, samples, hours });
      store.close();
      expect(statSync(join(directory, 'cache.db')).size).toBeLessThan(400 * 1024);
    });
  });
});

test('a cache that is lost is a history that begins again', () => {
  inStateDirectory((directory) => {
    const store = openStore({ directory, log: recordingLog().log });
    saveSample(store, one, start);
    store.close();
    const again = openStore({ directory, log: recordingLog().log });
    expect(again.loadHistory(0, start + minuteMs)).toHaveLength(1);
    again.close();
  });
  expect(openMemory().loadHistory(0, start)).toEqual([]);
});
