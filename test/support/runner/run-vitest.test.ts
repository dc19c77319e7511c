// Runs the real vitest on small files that fail only at their first attempt.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runScript } from '../runtime/run-script.ts';
import { type Counts, countTests, describeRepeated } from './count-tests.ts';

const quoted = (path: string): string => JSON.stringify(join(import.meta.dirname, path));

const config = `const { createJsonReporter } = await import(process.env.REPORTER);
  export default { test: {
    name: 'small', globals: true, isolate: false, maxWorkers: 1, experimental: { viteModuleRunner: false, nodeLoader: false },
    setupFiles: ${quoted('guard-data.ts')}, reporters: [createJsonReporter(process.env.MORTAR_TEST_REPORT)],
  } };`;

const prelude = `import { appendFileSync, readFileSync } from 'node:fs';
  import { expectIntact, expectVerified } from ${quoted('../../lab/machinery/clients/expect-intact.ts')};
  import { MortarError } from ${quoted('../../../shared/lib/errors.ts')};
  const log = import.meta.filename + '.attempts';
  const flaky = (error = new Error('wrong')) => { appendFileSync(log, '.'); if (readFileSync(log).length === 1) throw error; };
  const damage = () => expectIntact(flaky);`;

/** Takes the code of each file by its name. `attempts` counts the calls of `flaky` in each. */
async function run(files: Record<string, string>): Promise<Counts & { attempts: number[] }> {
  const root = mkdtempSync(join(tmpdir(), 'mortar-runner-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, 'vitest.config.mjs'), config);
  const paths = Object.entries(files).map(([name, code]) => {
    const path = join(root, `test/${name}.test.mjs`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${prelude}\n${code}`);
    return path;
  });
  const options = { projects: ['small'], part: 'all', isRepeated: true, args: [`--root=${root}`] };
  const { output } = await runScript(
    `import { runVitest } from ${quoted('run-vitest.ts')};
    console.log(JSON.stringify(await runVitest(${JSON.stringify(options)}, new AbortController().signal)));`,
    { REPORTER: join(import.meta.dirname, 'json-reporter.ts') },
  ).ended;
  return {
    ...countTests(JSON.parse(/^\{.*/m.exec(output)?.[0] ?? output), false),
    attempts: paths.map((path) => readFileSync(`${path}.attempts`).length),
  };
}

const flaky = "test('t', () => flaky())";

test('only lab and browser files run once more, and are named', async () => {
  const counts = await run({
    'browser/a': flaky,
    'lab/b': "test('t', () => expectIntact(() => flaky(new MortarError('command-timed-out', 'slow'))))",
    'lab/c': "test('t', { retry: 1 }, () => flaky())",
    'fleet/d': flaky,
  });
  expect(counts).toMatchObject({
    attempts: [2, 2, 2, 1],
    passed: 3,
    failures: [expect.stringContaining('fleet/d')],
  });
  expect(describeRepeated(counts)).toMatch(/^repeated: \S+browser\/a\S+, \S+lab\/b\S+, \S+lab\/c\S+$/);
});

test('damaged data fails its file without a repeat, wherever it is found', async () => {
  const damaged = {
    'lab/plain': "test('t', damage)",
    'lab/other-failure': "test('s', () => { throw new Error('slow'); }); test('t', damage)",
    'lab/before': "describe('d', () => { beforeAll(damage); test('t', () => {}); })",
    'lab/after': "afterAll(damage); test('t', () => {})",
    'lab/caught': "test('t', () => damage().catch(() => {}))",
    'lab/retry': "test('t', { retry: 1 }, damage)",
    'lab/poll': "test('t', () => vi.waitFor(damage, 60_000))",
  };
  const { attempts, failures, repeated } = await run({ ...damaged, 'lab/good': "it.fails('t',flaky)" });
  expect(attempts).toEqual([1, 1, 1, 1, 1, 1, 2, 1]);
  expect(repeated).toEqual([]);
  expect(new Set(failures.join().match(/lab\/[a-z-]+/g))).toEqual(new Set(Object.keys(damaged)));
  expect(failures.filter((line) => line === 'damaged data: wrong')).toHaveLength(7);
});

const verify = `expectVerified('{"files":2,"wrong":1,"examples":["f"]}')`;

test.each([
  ['beside another failure', `test('s', () => flaky()); test('t', () => ${verify})`, 1],
  [
    'before a crash',
    `test('s', () => flaky()); test('t', () => ${verify}.catch(() => process.kill(process.pid, 9)))`,
    1,
  ],
  ['during a repeat', `test('t', () => { flaky(); return ${verify}.catch(() => {}); })`, 2],
])('a wrong checksum %s is the last word', async (_, code, count) => {
  const { attempts, failures } = await run({ 'lab/a': code });
  expect(attempts).toEqual([count]);
  expect(failures).toContain('damaged data: 1 of 2 files are wrong: f');
});
