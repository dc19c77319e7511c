// Large YAML is read beside the coordinator, within limits of its own.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { yamlLimits } from '../../../../shared/lib/input-limits.ts';
import { tryOrNull } from '../../../../shared/runtime/failures.ts';
import { parseSettings } from '../../../../shared/runtime/input/parse-settings.ts';
import { readYaml } from '../../../../shared/runtime/input/read-yaml.ts';
import { serveOnPort, serveState } from '../../../coordinator/api/served-state.ts';
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { designCluster, times } from './large-files.ts';

const { api } = await serveState(buildState({ servers: {}, volumes: {} }));
const send = (text: string) => api.inject({ method: 'POST', url: '/v1/cluster/file', payload: { text } });
const long = (text: string): string => `${'#\n'.repeat(10_000)}${text}`;
const valid = 'servers: [{name: a, address: 10.0.0.1, zone: 01}]';
const slow = times(200, (n) => `k${n}: [${times(1000, () => 'a')}]\n`).join('');

test.each([
  ['a long text', stringify(designCluster(1 / 8), { aliasDuplicateObjects: false })],
  ['a short one with aliases', 'a: &a 1\nb: *a'],
])('other work goes on while %s is read', async (_, text) => {
  // An import would also let other work go on.
  await parseSettings('file', 'a: 1', '');
  let turns = 0;
  const timer = setInterval(() => turns++, 0);
  await parseSettings('file', text, '').finally(() => clearInterval(timer));
  expect(turns).toBeGreaterThan(5);
});

test('a long text keeps its typed texts, and the lines of its mistakes', async () => {
  expect((await send(long(valid))).json().cluster.servers).toMatchObject([{ zone: '01' }]);
  expect((await send(long('servers:\n- nam: a'))).json().reasons).toContain(
    'line 10002, column 3: unknown key servers[0].nam; did you mean name?',
  );
  expect((await send(long('a: 1\na: 2'))).json().reasons).toEqual([
    'line 10002: invalid YAML; the key exists twice; the first one is on line 10001',
  ]);
});

test.each([
  [{ heapBytes: 32 * 1024 ** 2 }, 'bad-config', 'file: over the limit of 32 MiB of memory for reading YAML'],
  [{ timeMs: 1 }, 'command-timed-out', 'file: reading YAML took over 1ms; try again, or use TOML or JSON'],
])('a text that needs more than %o is refused, and the next one is read', async (lower, code, message) => {
  const limits = { ...yamlLimits.command, ...lower };
  await expect(parseSettings('file', slow, '', { limits })).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message),
  });
  expect((await send(long(valid))).statusCode).toBe(200);
});

test('a text whose time passes while it waits is not called invalid', async () => {
  const first = parseSettings('file', long(valid), '');
  const limits = { ...yamlLimits.command, timeMs: 1 };
  await expect(parseSettings('file', long(valid), '', { limits })).rejects.toMatchObject({
    code: 'rate-limited',
  });
  await first;
});

test('only a few texts wait', async () => {
  const waiting = times(4, () => parseSettings('file', long(valid), ''));
  expect((await send(long(valid))).json()).toMatchObject({
    status: 429,
    detail: '4 other files are being read; try again later',
  });
  expect((await send(valid)).statusCode).toBe(200);
  await Promise.all(waiting);
  expect((await send(long(valid))).statusCode).toBe(200);
});

test('a file with secrets does not wait for uploads', async () => {
  const waiting = times(4, () => parseSettings('file', long(valid), ''));
  expect((await readYaml('clouds.yaml', 'a: b&c', { isSecret: true })).typed).toEqual({ a: 'b&c' });
  await Promise.all(waiting);
});

/** The process ids of the readers that this process has started. */
function readersOf(): string[] {
  return readdirSync('/proc').filter(
    (pid) =>
      procFile(pid, 'cmdline').includes('-reader.ts') &&
      procFile(pid, 'status').includes(`PPid:\t${process.pid}\n`),
  );
}

function procFile(pid: string, name: string): string {
  return tryOrNull(() => readFileSync(`/proc/${pid}/${name}`, 'utf8')) ?? '';
}

/** Five uploads to a new API, of which one has been refused. Their reader is paused, so it cannot finish. */
async function fillQueue() {
  const { served, url } = await serveOnPort(buildState({ servers: {}, volumes: {} }));
  onTestFinished(() => served.api.close());
  const leaving = new AbortController();
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, signal: leaving.signal };
  const body = JSON.stringify({ text: slow });
  const uploads = times(5, () => fetch(`${url}/v1/cluster/file`, { ...request, body }));
  expect((await Promise.race(uploads)).status).toBe(429);
  await expect.poll(() => readersOf()).toHaveLength(1);
  const reader = Number(readersOf()[0]);
  process.kill(reader, 'SIGSTOP');
  onTestFinished(() => void (readersOf().includes(String(reader)) && process.kill(reader, 'SIGKILL')));
  return { served, leaving, uploads };
}

test('aborted requests leave the queue, and their reader ends', async () => {
  const { leaving } = await fillQueue();
  leaving.abort();
  await expect.poll(() => readersOf()).toEqual([]);
  const answers = await Promise.all(times(4, () => send(long(valid))));
  expect(answers.map(({ statusCode }) => statusCode)).toEqual([200, 200, 200, 200]);
});

test('an API that closes does not wait for readers', async () => {
  const { served, uploads } = await fillQueue();
  await served.api.close();
  expect((await Promise.all(uploads)).map(({ status }) => status)).toEqual(times(5, () => 429));
  await expect.poll(() => readersOf()).toEqual([]);
});

test('a reader whose parent is gone ends without an answer', async () => {
  const parent = spawnSync('true').pid;
  const program = join(import.meta.dirname, '../../../../shared/runtime/input/yaml-reader.ts');
  const input = serialize({ text: slow, isSecret: false, parent });
  const { signal, stdout } = spawnSync(process.execPath, [program], { input });
  expect([signal, stdout.length]).toEqual(['SIGKILL', 0]);
});
