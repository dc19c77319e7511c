// The cache holds a year's history: only one that is really damaged is set aside, and none is ever overwritten.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, test } from 'vitest';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { runScript } from '../../support/runtime/run-script.ts';
import { inNewStateDirectory, recordingLog } from './samples.ts';

const { log } = recordingLog();
const key = 'vol1/0' as Parameters<ReturnType<typeof openStore>['usage']>[0];
const hour = { at: 10 * hourMs, usedBytes: 1, mostUsedBytes: 2, sizeBytes: 3 };

function fill(directory: string): void {
  const store = openStore({ directory, log });
  store.saveHistory({ at: hour.at, samples: [], hours: [{ key, hour }] });
  store.close();
}

const damagedIn = (directory: string) => readdirSync(directory).filter((name) => name.includes('damaged'));

test('a start without enough file descriptors leaves the whole history to the next', async () => {
  await inNewStateDirectory(async (directory) => {
    fill(directory);
    const script = `
      import { execFileSync } from 'node:child_process';
      import { closeSync, openSync } from 'node:fs';
      import { openStore } from './coordinator/store/open-store.ts';
      const none = () => {};
      const log = { debug: none, info: none, warn: none, error: (fields) => console.log(fields.path) };
      execFileSync('prlimit', ['--nofile=64', '--pid', String(process.pid)]);
      const files = [];
      try { for (;;) files.push(openSync('/dev/null', 'r')); } catch {}
      // One more each time: at first not even intents.db can be opened, then that alone.
      for (const file of files.slice(0, 12)) {
        closeSync(file);
        try { openStore({ directory: ${JSON.stringify(directory)}, log }).close(); console.log('opened'); }
        catch (error) { console.log(error.message); }
      }`;
    const { output } = await runScript(script).ended;
    expect(output).toContain('cache.db');
    expect(output).toContain('opened');
    expect(damagedIn(directory)).toEqual([]);
    const store = openStore({ directory, log });
    expect(store.usage(key, 0, Number.MAX_SAFE_INTEGER)).toEqual([hour]);
    store.close();
  });
});

test('one in use by another program does not prevent the start, and is used by the next', async () => {
  await inNewStateDirectory(async (directory) => {
    fill(directory);
    const other = new Database(join(directory, 'cache.db'));
    other.exec('BEGIN IMMEDIATE');
    const without = openStore({ directory, log });
    expect(without.cacheProblem()).toMatch(/cache\.db is in use by another process/);
    expect(without.usage(key, 0, Number.MAX_SAFE_INTEGER)).toEqual([]);
    without.saveHistory({ at: hour.at, samples: [], hours: [{ key, hour: { ...hour, usedBytes: 9 } }] });
    without.close();
    other.close();
    const store = openStore({ directory, log });
    expect(store.cacheProblem()).toBeNull();
    expect(store.usage(key, 0, Number.MAX_SAFE_INTEGER)).toEqual([hour]);
    store.close();
  });
});

test('each damaged one is kept beside the others', async () => {
  await inNewStateDirectory(async (directory) => {
    mkdirSync(directory);
    for (const content of ['first', 'second']) {
      writeFileSync(join(directory, 'cache.db'), content.padEnd(8192, 'x'));
      openStore({ directory, log }).close();
    }
    const kept = damagedIn(directory).map((name) => readFileSync(join(directory, name), 'utf8').slice(0, 5));
    expect(kept.sort()).toEqual(['first', 'secon']);
  });
});
