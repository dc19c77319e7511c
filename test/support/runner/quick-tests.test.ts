// The files and tests of `npm run check` after a change.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findChanges } from './changed-files.ts';
import { quickTests } from './quick-tests.ts';

const [quick, slow] = ['test/shared/lib/time.test.ts', 'test/coordinator/store/journal.test.ts'];
const inLargeFolder = 'test/coordinator/store/backups.test.ts';
const source = 'coordinator/store/journal.ts';
let root: string;

/** The kernel's clock for files advances in steps of up to 10 ms. */
const nextTick = () => sleep(20);

function write(path: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), '');
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-check-'));
  for (const path of [quick, slow, inLargeFolder, source, 'biome.json']) write(path);
});
afterEach(() => rmSync(root, { recursive: true }));

test.each([
  [[], [quick]],
  [['coordinator/api/errors.ts'], [quick]],
  [['coordinator/store/history.ts'], [inLargeFolder, quick]],
  [[source], [inLargeFolder, slow, quick]],
  [[slow], [inLargeFolder, slow, quick]],
])('after a change of %j, it runs %j', (changed, tests) => {
  expect(quickTests(root, changed).sort()).toEqual(tests);
});

test('the settings are new until a check has passed with them, and hide no changed source', async () => {
  expect(await findChanges(root)).toMatchObject({ files: [], hasNewSettings: true });
  (await findChanges(root)).accept();
  expect(await findChanges(root)).toMatchObject({ files: [], hasNewSettings: false });
  await nextTick();
  write('biome.json');
  write(source);
  expect(await findChanges(root)).toMatchObject({ files: ['biome.json', source], hasNewSettings: true });
});

test('a file counts if it is new or was edited during the last check, whatever its date', async () => {
  const running = await findChanges(root);
  await nextTick();
  write(source);
  utimesSync(join(root, source), 0, 0);
  running.accept();
  write('agent/new.ts');
  expect((await findChanges(root)).files.toSorted()).toEqual(['agent/new.ts', source]);
});
