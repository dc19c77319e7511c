// The way of a result from a real run of vitest into the cache, and of a failure into the output.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { pathOf } from '../runner/list-tests.ts';
import { readResults } from './last-results.ts';

test('a file has passed only if all of its tests have, and a failure is printed once', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'mortar-results-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const files = {
    good: "test('t', () => {})",
    failed: "test('the sum', () => expect(1).toBe(2))",
    hook: "describe('d', () => { beforeAll(() => { throw new Error('no lab'); }); test('t', () => {}); })",
    stray:
      "test('t', async () => { Promise.reject(new Error('stray')); await new Promise((end) => setTimeout(end, 50)); })",
    dead: "test('t', () => process.kill(process.pid, 'SIGKILL'))",
    part: "test('s', () => {}); test.skip('t', () => {})",
  };
  mkdirSync(join(cwd, 'test'));
  for (const [name, code] of Object.entries(files)) writeFileSync(join(cwd, pathOf(name)), code);
  writeFileSync(
    join(cwd, 'vitest.config.mjs'),
    `const { createResultsReporter } = await import(process.env.HERE + '/results-reporter.ts');
    const { createProgressReporter } = await import(process.env.HERE + '/../runner/progress-reporter.ts');
    const reporters = [createResultsReporter(process.cwd(), true), createProgressReporter((line) => process.stdout.write(line + '\\n'))];
    export default { test: { globals: true, maxWorkers: 1, reporters } };`,
  );
  const env = { ...process.env, HERE: import.meta.dirname, NO_COLOR: '1' };
  const vitest = join(import.meta.dirname, '../../../node_modules/vitest/vitest.mjs');
  const { stdout, stderr } = spawnSync(process.execPath, [vitest, 'run'], { cwd, env, encoding: 'utf8' });

  const results = readResults(cwd);
  const [good, ...others] = Object.keys(files).map((name) => results.get(pathOf(name)));
  expect(good).toMatchObject({ passedOn: expect.any(String), fullyPassedOn: expect.any(String) });
  expect(others.map((result) => result?.passedOn)).toEqual([null, null, null, null, undefined]);
  for (const words of [
    'FAIL test/failed.test.ts: the sum',
    'expected 1 to be 2',
    'Error: no lab',
    'Error: stray',
  ])
    expect(`${stdout}${stderr}`.split(words), words).toHaveLength(2);
});
