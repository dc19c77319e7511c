// Clusters in the configuration of a user.
import { createHash } from 'node:crypto';
import { chmod, mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { explainAbsence } from '../../../coordinator/cli/coordinator-address.ts';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

let home: string;
let file: string;
let served: ServedState;
let env: Record<string, string>;
beforeAll(async () => {
  let url: string;
  ({ served, url } = await serveOnPort(buildState({ servers: alikeServers(1, { b1: {} }), volumes: {} })));
  home = await mkdtemp(join(tmpdir(), 'mortar-contexts-'));
  file = join(home, 'mortar/config.toml');
  env = { XDG_CONFIG_HOME: home };
  await mkdir(join(home, 'mortar'));
  await writeFile(
    file,
    `context = "office"\n[contexts.office]\nurl = "${url}"\ntoken = "secret"\n[contexts.lab]\nurl = "http://127.0.0.1:1"\n`,
  );
});
beforeEach(() => chmod(file, 0o600));
afterAll(async () => {
  await served.api.close();
  await rm(home, { recursive: true });
});

test('commands use the current context, or the one that is named', async () => {
  expect(await runMortar(['servers', '-o', 'name'], { env })).toMatchObject({
    code: 0,
    stdout: 'gluster1\n',
  });
  for (const run of [
    runMortar(['servers', '--context', 'lab'], { env }),
    runMortar(['servers'], { env: { ...env, MORTAR_CONTEXT: 'lab' } }),
  ])
    expect((await run).stderr).toContain('cannot connect to the coordinator at http://127.0.0.1:1;');
});

test('an empty variable is not set, and an empty option is refused', async () => {
  const variables = { ...env, MORTAR_CONTEXT: '', MORTAR_URL: '', MORTAR_FINGERPRINT: ' ' };
  expect(await runMortar(['servers', '-o', 'name'], { env: variables })).toMatchObject({
    ...{ code: 0, stdout: 'gluster1\n' },
  });
  expect((await runMortar(['servers', '--context', ''], { env })).stderr).toMatch(
    /^mortar: --context is empty;/,
  );
});

test.each([
  [true, [], /^MORTAR_URL is empty, and there is no coordinator on this host; set it to /],
  [false, ['lab'], /^no context is selected in config.toml, and there .*: mortar contexts use lab$/],
  [true, ['lab'], /^MORTAR_URL is empty, no context is selected in config.toml, and there is /],
  [false, [], /^undefined$/],
])('without a coordinator, the cause is named (empty URL: %s, contexts: %j)', (isEmpty, names, cause) => {
  const contexts = new Map(names.map((name) => [name, { url: '' }]));
  expect(String(explainAbsence(isEmpty, { path: 'config.toml', contexts }))).toMatch(cause);
});

test('the list has no tokens', async () => {
  const { stdout } = await runMortar(['contexts'], { env });
  expect(stdout).toMatch(/^lab +http:\/\/127\.0\.0\.1:1 +-$/m);
  expect(stdout).toMatch(/^office +http:\S+ +yes$/m);
  expect((await runMortar(['contexts', '--json'], { env })).stdout).not.toContain('secret');
});

test('the current context can be changed, and the rest of the file stays', async () => {
  const before = await readFile(file, 'utf8');
  const use = (name: string, more = {}) => runMortar(['contexts', 'use', name], { env: { ...env, ...more } });
  expect(await use('lab')).toEqual({
    ...{ code: 0, stderr: '' },
    stdout: 'The current context is lab (http://127.0.0.1:1).\n',
  });
  expect(await readFile(file, 'utf8')).toBe(before.replace('context = "office"', 'context = "lab"'));
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  expect((await use('ofice')).stderr).toContain('did you mean office?');

  await writeFile(file, before.replace('context = "office"', '# Ours'));
  const { stderr } = await use('office', { MORTAR_CONTEXT: 'lab' });
  expect(stderr).toBe('MORTAR_CONTEXT is set and takes precedence.\n');
  expect(await readFile(file, 'utf8')).toBe(before.replace('\n', '\n# Ours\n'));
  await writeFile(file, before);
});

test('the file takes the fingerprint in every form, and names an invalid one', async () => {
  const folder = join(home, 'other');
  await mkdir(join(folder, 'mortar'), { recursive: true });
  const run = async (fingerprint: string) => {
    const text = `[contexts.lab]\nurl = "https://127.0.0.1:1"\nfingerprint = "${fingerprint}"\n`;
    await writeFile(join(folder, 'mortar/config.toml'), text);
    return await runMortar(['contexts', '-o', 'name'], { env: { XDG_CONFIG_HOME: folder } });
  };
  expect(await run(createHash('sha256').digest('base64'))).toMatchObject({ stdout: 'lab\n', stderr: '' });
  for (const text of ['', '5f1c'])
    expect((await run(text)).stderr).toMatch(
      /line 3, column 1: contexts\.lab\.fingerprint must be the SHA-256 of a certificate/,
    );
});

test('an invalid address is named with its line, also for another context', async () => {
  const folder = join(home, 'third');
  await mkdir(join(folder, 'mortar'), { recursive: true });
  const path = join(folder, 'mortar/config.toml');
  await writeFile(path, '[contexts.a]\nurl = "http://127.0.0.1:1"\n[contexts.b]\nurl = "ftp://b"\n');
  const { stderr } = await runMortar(['servers', '--context', 'a'], { env: { XDG_CONFIG_HOME: folder } });
  expect(stderr).toMatch(
    /^mortar: \S+config\.toml: line 4, column 1: contexts\.b\.url: invalid coordinator URL "ftp:\/\/b": /,
  );
});

test('a typed fingerprint replaces that of the context', async () => {
  const { stderr } = await runMortar(['servers', '--context', 'lab', '--fingerprint', 'wrong'], { env });
  expect(stderr).toContain('invalid fingerprint');
});

test('an unknown context, and a token that others can read, are refused', async () => {
  expect((await runMortar(['servers', '--context', 'ofice'], { env })).stderr).toBe(
    `mortar: no context "ofice" in ${file}; did you mean office?\n`,
  );
  await chmod(file, 0o644);
  expect((await runMortar(['servers'], { env })).stderr).toContain(`run: chmod 600 ${file}\n`);
});

test('a context is added from the lines of a token, and replaced only on request', async () => {
  const folder = join(home, 'added');
  const path = join(folder, 'mortar/config.toml');
  const url = /url = "(.*)"/.exec(await readFile(file, 'utf8'))?.[1] ?? '';
  const add = (address: string, token: string, ...words: string[]) =>
    runMortar(['contexts', 'add', ...words], { url: address, token, env: { XDG_CONFIG_HOME: folder } });
  expect((await add('', 't', 'one')).stderr).toContain('no coordinator is named');
  expect((await add(url, 't', 'a.b')).stderr).toContain('invalid name');
  expect((await add('127.0.0.1:1', 't', 'one')).stderr).toContain('cannot connect');
  await expect(stat(path)).rejects.toThrow();

  expect((await add(`127.0.0.1:1,${url}`, 'first', 'one')).stdout).toContain('It is the current one');
  expect((await stat(path)).mode & 0o777).toBe(0o600);
  await writeFile(path, '\n# Ours\n', { flag: 'a' });
  expect((await add(url, 'second', 'two')).stdout).toContain('mortar contexts use two');
  expect((await add(url, 'third', 'one')).stderr).toContain('--replace');
  await add(url, 'third', 'one', '--replace');
  const table = (name: string, token: string) => `[contexts.${name}]\nurl = ["${url}"]\ntoken = "${token}"\n`;
  expect(await readFile(path, 'utf8')).toBe(
    `context = "one"\n${table('one', 'third')}\n# Ours\n\n${table('two', 'second')}`,
  );

  const inline = 'contexts = { one = { url = "gluster1" } }\n';
  await writeFile(path, inline);
  expect((await add(url, 't', 'one', '--replace')).stderr).toContain('as a table of its own');
  expect(await readFile(path, 'utf8')).toBe(inline);
});
