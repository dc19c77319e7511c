// What earlier shapes of Mortar wrote must open for ever: each fixture is a dump of a database that one of them left behind.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, test } from 'vitest';
import { intentsMigrations } from '../../../coordinator/store/migrations.ts';
import { openDatabase } from '../../../coordinator/store/open-database.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { version } from '../../../shared/lib/version.ts';
import { generateSigningKeys } from '../../../shared/protocol/signing.ts';
import { inStateDirectory, planId, policy, recordingLog, sampleOrder, volume } from './samples.ts';

test('an intents.db from before policies said where bricks may go opens with all that it has', () => {
  inStateDirectory((directory) => {
    mkdirSync(directory);
    const dump = new URL('../../fixtures/intents/before-placement.sql', import.meta.url);
    const database = new Database(join(directory, 'intents.db'));
    database.exec(readFileSync(dump, 'utf8'));
    database.close();
    const store = openStore({ directory, log: recordingLog().log });
    const { policies, intent, plans, outbox } = store.load();
    expect(policies.get(volume)).toEqual(policy);
    expect(intent.defaults).toEqual({ ...policy, mode: 'off' });
    expect(policy.placement).toEqual({ allowTags: [], excludeTags: [], excludeServers: [] });
    expect([...plans.keys()].sort()).toEqual([planId(1), planId(2), planId(3)]);
    expect(outbox).toEqual([sampleOrder(3, 1)]);
    expect(store.takeEpoch(0)).toBe(8);
    store.close();
  });
});

test('what is there before an update is kept as a backup, which the earlier version can use', () => {
  inStateDirectory((directory) => {
    mkdirSync(directory);
    const path = join(directory, 'intents.db');
    const older = intentsMigrations.slice(0, -1);
    const before = openDatabase({ path, synchronous: 'FULL', migrations: older });
    before.prepare("INSERT INTO meta VALUES ('epoch', '7')").run();
    before.close();

    const { log } = recordingLog();
    for (let start = 0; start < 2; start += 1) openStore({ directory, log }).close();
    const store = openStore({ directory, log });
    const [backup, ...more] = store.backups();
    store.close();
    expect(more).toEqual([]);
    const kept = openDatabase({ path: backup?.file ?? '', synchronous: 'FULL', migrations: older });
    expect(kept.prepare("SELECT value FROM meta WHERE key = 'epoch'").pluck().get()).toBe('7');
    kept.close();
  });
});

test('before the first start of another version there is a backup, although nothing has another shape', () => {
  inStateDirectory((directory) => {
    const { log, sentences } = recordingLog();
    const first = openStore({ directory, log });
    first.signingKeys(generateSigningKeys);
    first.close();
    openStore({ directory, log }).close();
    expect(sentences).toEqual([]);
    const database = new Database(join(directory, 'intents.db'));
    database.exec("UPDATE meta SET value = '0.0.9' WHERE key = 'version'");
    database.close();

    for (let start = 0; start < 2; start += 1) openStore({ directory, log }).close();
    const store = openStore({ directory, log });
    const [backup, ...more] = store.backups();
    expect(more).toEqual([]);
    const told = `a backup was written before the first start of Mortar ${version}: ${backup?.file}`;
    expect(sentences).toEqual([told]);
    expect(store.journal({ order: 'newest-first', limit: 1, from: null }).items).toMatchObject([
      { event: 'backed-up', message: told },
    ]);
    store.close();
    const kept = new Database(backup?.file ?? '', { readonly: true });
    expect(kept.prepare("SELECT value FROM meta WHERE key = 'version'").pluck().get()).toBe('0.0.9');
    kept.close();
  });
});

test('without room for that backup nothing is changed', () => {
  inStateDirectory((directory) => {
    mkdirSync(directory);
    const path = join(directory, 'intents.db');
    const older = intentsMigrations.slice(0, -1);
    openDatabase({ path, synchronous: 'FULL', migrations: older }).close();
    writeFileSync(join(directory, 'backups'), 'no directory');
    expect(() => openStore({ directory, log: recordingLog().log })).toThrow(
      /is of an earlier version and is not changed/,
    );
    const database = openDatabase({ path, synchronous: 'FULL', migrations: older });
    expect(database.pragma('user_version', { simple: true })).toBe(older.length);
    database.close();
  });
});
