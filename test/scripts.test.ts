// SIGTERM for `npm run …` or `.ci/run` reaches the program that does the work.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import manifest from '../package.json' with { type: 'json' };

/** npm runs these itself while it packs or installs, on any system. */
const hooks = ['prepack', 'prepare'];

test.each(Object.entries(manifest.scripts).filter(([name]) => !hooks.includes(name)))(
  'the script %s replaces its shell, which would not pass a signal on',
  (_, script) => expect(script.split(' && ').at(-1)).toMatch(/^exec /),
);

/** Starts `.ci/run` with `script` instead of npm, which would run this test again. */
async function startCi(script: string, args: readonly string[] = []) {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-ci-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, 'npm'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: `${directory}:${process.env.PATH}` };
  return spawn('sh', [join(import.meta.dirname, '../.ci/run'), ...args], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
}

test.each([
  ['nothing', 0],
  ['test', 1],
  ['run test:gate', 1],
])('CI runs both parts if "%s" fails, and exits with %i', async (failing, code) => {
  const run = await startCi(`echo "$*"; [ "$*" != '${failing}' ]`);
  const [output, [exitCode]] = await Promise.all([text(run.stdout), once(run, 'exit')]);
  expect([output, exitCode]).toEqual(['test\nrun test:gate\n', code]);
});

test('CI refuses arguments, and runs nothing', async () => {
  const run = await startCi('echo "$*"', ['--shard', '3']);
  const [output, [exitCode]] = await Promise.all([text(run.stdout), once(run, 'exit')]);
  expect([output, exitCode]).toEqual(['', 2]);
});

test('after SIGTERM, CI ends the running part, waits for it and starts no other', async () => {
  const run = await startCi(`trap 'echo ended; exit' TERM; echo "$*"; while :; do sleep 0.1; done`);
  await once(run.stdout, 'readable');
  run.kill('SIGTERM');
  const [output, [exitCode]] = await Promise.all([text(run.stdout), once(run, 'exit')]);
  expect([output, exitCode]).toEqual(['test\nended\n', 143]);
});
