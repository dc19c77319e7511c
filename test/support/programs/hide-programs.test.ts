// A unit test finds the programs of test/programs.ts and no others, however it starts them.
import { execFile, execFileSync, execSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { skippedWithout } from '../../programs.ts';
import { listTests } from '../runner/list-tests.ts';
import { filesThatNeed } from './provide-programs.ts';

const limits = { timeoutMs: 60_000, maxOutputBytes: 10_000 };
const exitOf = ({ code }: { code: number | null }) =>
  code === 0 ? 'ran' : Promise.reject(new Error(`exit code ${code}`));

test.each<[string, (name: string) => unknown]>([
  ['by its name', (name) => execFileSync(name)],
  ['by its path', (name) => execFileSync(`/usr/bin/${name}`)],
  ['in the background', (name) => promisify(execFile)(`/usr/bin/${name}`)],
  ['in a shell', (name) => execSync(name, { stdio: 'pipe' })],
  ['without a PATH', (name) => exitOf({ code: spawnSync(name, { env: {} }).status })],
  ['as Mortar does', (file) => runCommand({ file, args: [], ...limits }).then(exitOf)],
  [
    'in a script of Mortar',
    (name) => runCommand({ file: '/bin/sh', args: ['-c', name], ...limits }).then(exitOf),
  ],
])('only a declared program starts %s', async (_, start) => {
  const run = async (name: string) => start(name);
  expect(existsSync('/usr/bin/whoami')).toBe(true);
  await run('uname');
  await expect(run('whoami')).rejects.toThrow();
});

test('each name of a file that is skipped without its program names a test', () => {
  const files = listTests();
  for (const [name, starts] of Object.entries(skippedWithout)) {
    const paths = filesThatNeed([name], files).map(({ path }) => path);
    expect(starts.filter((start) => !paths.some((path) => path.startsWith(`test/${start}`)))).toEqual([]);
  }
});
