// The way of a duration from a real run of vitest into the table.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listTests, pathOf } from './list-tests.ts';
import { readSeconds, renewTable } from './measured-seconds.ts';

test('a file is measured with its hooks, unless it failed, was skipped or ran in part', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-seconds-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = {
    good: "beforeAll(() => new Promise((end) => setTimeout(end, 120))); test('t', () => {})",
    failed: "test('t', () => expect(1).toBe(2))",
    skipped: "test.skip('t', () => {})",
    'coordinator/core/growth/size-growth': "test('t', () => {})",
  };
  for (const [name, code] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, pathOf(name))), { recursive: true });
    writeFileSync(join(cwd, pathOf(name)), code);
  }
  writeFileSync(
    join(cwd, 'vitest.config.mjs'),
    `const { createSecondsReporter } = await import(process.env.REPORTER);
    export default { test: { globals: true, isolate: false, reporters: [createSecondsReporter('main')] } };`,
  );
  const env = { ...process.env, REPORTER: join(import.meta.dirname, 'measured-seconds.ts') };
  const vitest = join(import.meta.dirname, '../../../node_modules/vitest/vitest.mjs');
  spawnSync(process.execPath, [vitest, 'run'], { cwd, env });
  const [good, ...others] = Object.keys(files).map((name) => readSeconds(cwd, pathOf(name)));
  expect(good).toBeGreaterThan(0.1);
  expect(others).toEqual([null, null, null]);
});

test('measured rows are renewed, and a folder gets the sum of its files without a row', () => {
  const [folder, listed, quick] = [
    'coordinator/store/',
    'coordinator/store/journal',
    'coordinator/store/backups',
  ];
  const table = (...seconds: number[]): string =>
    [folder, listed, 'browser/use'].map((name, at) => `['${name}', ${seconds[at]}, 'main']`).join();
  const measured = { [pathOf(listed)]: 20.4, [pathOf(quick)]: 1.6, [pathOf('browser/use')]: null };
  expect(
    renewTable(table(7, 8, 9), listTests(), (path) => (path in measured ? (measured[path] ?? null) : 0)),
  ).toEqual({
    text: table(2, 20, 9),
    unmeasured: ['browser/use'],
  });
});
