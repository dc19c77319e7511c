// The bundles run by themselves: far from node_modules, both programs start and read their configuration.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundlePrograms } from '../../packaging/bundle.ts';

let directory: string;
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-bundle-'));
  await bundlePrograms(['agent', 'privileged', 'mortar'], directory);
});
afterAll(() => rmSync(directory, { recursive: true }));

test.each(['agent', 'privileged'])(
  '%s.mjs starts, and says what is wrong with its configuration',
  async (name) => {
    const config = join(directory, 'agent.toml');
    writeFileSync(config, '[nats]\nservers = ["nats://127.0.0.1:4222"]\nurl = "x"\n');
    const child = spawn(process.execPath, [join(directory, `${name}.mjs`), '--config', config], { cwd: '/' });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.on('data', (chunk) => {
        output += chunk;
      });
    }
    const [code] = await once(child, 'close');
    expect(output).toMatch(/agent\.toml: line 3, column 1: .*nats\.url/);
    expect(code).toBe(78);
  },
);

// One other character, for example in a regular expression, makes the engine store the whole text with two bytes per character.
test.each(['agent', 'privileged'])('%s.mjs only has ASCII characters', (name) => {
  const text = readFileSync(join(directory, `${name}.mjs`), 'utf8');
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are ASCII too
  expect(/[^\x00-\x7f].*/.exec(text)?.[0]).toBeUndefined();
});

// See shared/runtime/http-client.ts.
test.each(['agent', 'privileged'])('%s.mjs does not import node:http', (name) => {
  const imported = readFileSync(join(directory, `${name}.mjs`), 'utf8').match(
    /(?<=getBuiltinModule\(")node:\w+(?="\)\[)/g,
  );
  expect(imported).toContain('node:fs');
  expect(imported).not.toContain('node:http');
});

test('privileged.mjs leaves koffi and SQLite to the reader', () => {
  expect(readFileSync(join(directory, 'privileged.mjs'), 'utf8').match(/"(koffi|node:sqlite)"/g)).toBeNull();
});

test('mortar.mjs finds its parts', () => {
  const complete = (line: string) =>
    spawnSync(process.execPath, [join(directory, 'mortar.mjs'), 'complete', line], { cwd: '/' });
  expect(`${complete('mortar stat').stdout}`).toBe('status\tShow a summary of the cluster\n');
  // The codes are in a part.
  expect(`${complete('mortar finding mute server-dea').stdout}`).toMatch(/^server-dead\t/);
});

test('mortar.mjs finds its reader of YAML', () => {
  const args = [join(directory, 'mortar.mjs'), 'what-if', '-f', '-'];
  const { stderr } = spawnSync(process.execPath, args, { cwd: '/', input: 'a: &a 1\na: *a' });
  expect(`${stderr}`).toContain('line 2: invalid YAML; the key exists twice');
});

test('mortar.mjs completes a command with two files, and without the modules of other commands', () => {
  const observer = `
    const files = [];
    process.getBuiltinModule('node:module').registerHooks({
      load: (url, context, next) => (url.startsWith('file:') && files.push(url), next(url, context)),
    });
    process.on('exit', () => process.stderr.write(JSON.stringify({ files, modules: process.moduleLoadList })));`;
  const args = [
    `--import=data:text/javascript,${encodeURIComponent(observer)}`,
    join(directory, 'mortar.mjs'),
  ];
  const { stderr } = spawnSync(process.execPath, [...args, 'complete', 'mortar st']);
  const { files, modules } = JSON.parse(`${stderr}`);
  expect(files).toHaveLength(2);
  expect(modules).toContain('NativeModule events');
  for (const name of ['child_process', 'worker_threads', 'fs/promises', 'os'])
    expect(modules).not.toContain(`NativeModule ${name}`);
});

test.each([
  [['--help'], 0, 'Show a summary of the cluster'],
  [['stauts'], 1, 'stauts'],
  [['status', '--url', 'unix:/no/such.sock'], 1, '/no/such.sock'],
  [['apply', '-f', '/no/such.toml', '--url', 'unix:/no/such.sock'], 1, '/no/such.toml'],
])('mortar.mjs %j exits with %i, without a stack trace', (args, code, text) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [join(directory, 'mortar.mjs'), ...args]);
  expect([status, `${stdout}${stderr}`]).toEqual([code, expect.stringContaining(text)]);
  expect(`${stderr}`).not.toContain('    at ');
});
