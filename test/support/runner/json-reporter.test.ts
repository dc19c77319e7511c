// Runs vitest on a file whose hook fails.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

test('the report has the error of a hook inside describe', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-report-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(
    join(cwd, 'vitest.config.mjs'),
    `const { createJsonReporter } = await import(process.env.REPORTER);
    export default { test: { globals: true, reporters: [createJsonReporter('report.json')] } };`,
  );
  writeFileSync(
    join(cwd, 'a.test.js'),
    "describe('a lab', () => { beforeAll(() => { throw new Error('no server'); }); test('runs', () => {}); });",
  );
  const env = { ...process.env, REPORTER: join(import.meta.dirname, 'json-reporter.ts') };
  spawnSync(process.execPath, [join(import.meta.dirname, '../../../node_modules/vitest/vitest.mjs'), 'run'], {
    cwd,
    env,
  });
  const { testResults } = JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'));
  expect(testResults).toMatchObject([{ status: 'failed', message: 'no server' }]);
});
