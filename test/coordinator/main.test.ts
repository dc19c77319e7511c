// The process itself, as it is installed: its port requires a token and speaks TLS, and its socket is for the people of this
// machine.
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { exchange } from '../../coordinator/cli/exchange.ts';
import { freePort, type NatsServerProcess, natsServerProcess } from '../support/bus/nats-server-process.ts';
import { runScript, type ScriptProcess } from '../support/runtime/run-script.ts';

let directory: string;
let config: string;
let nats: NatsServerProcess;
let coordinator: ScriptProcess;
let port: URL;
let socket: URL;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'mortar-coordinator-'));
  nats = await natsServerProcess();
  await nats.start();
  port = new URL(`https://127.0.0.1:${await freePort()}`);
  socket = new URL(`unix:${directory}/run/api.sock`);
  const lines = [
    `state_directory = "${directory}/state"`,
    '[nats]',
    `url = "${nats.url}"`,
    // A lab on the same machine may use the default one.
    '[join]',
    `port = ${await freePort()}`,
    '[http]',
    // All addresses, as for a coordinator that other machines ask.
    'host = "0.0.0.0"',
    `port = ${port.port}`,
    `socket = "${socket.pathname}"`,
  ];
  config = join(directory, 'coordinator.toml');
  writeFileSync(config, lines.join('\n'));
  coordinator = runScript(
    `process.argv.push('--config', ${JSON.stringify(config)}); await import('./coordinator/main.ts');`,
  );
  await coordinator.says('mortar-coordinator is up');
});
afterAll(async () => {
  coordinator.child.kill('SIGKILL');
  await coordinator.ended;
  await nats.kill();
  rmSync(directory, { recursive: true });
});

const request = { method: 'GET', path: '/v1/servers', timeoutMs: 10_000 };
const statusOf = async (url: URL, more = {}) => (await exchange(url, { ...request, ...more })).status;

test('the socket gives what the port wants: a token, and the fingerprint by which its certificate is known', async () => {
  expect(await statusOf(socket)).toBe(200);
  const body = { name: 'carol', role: 'viewer', lifeSeconds: 60 };
  const made = await exchange(socket, { ...request, method: 'POST', path: '/v1/tokens', body });
  const { text: token, fingerprint } = JSON.parse(made.text);
  await expect(exchange(port, { ...request, token })).rejects.toMatchObject({ code: 'bad-output' });
  expect(await statusOf(port, { fingerprint })).toBe(401);
  expect(await statusOf(port, { fingerprint, token })).toBe(200);
  const change = { method: 'PUT', path: '/v1/cluster', body: {} };
  expect(await statusOf(port, { fingerprint, token, ...change })).toBe(403);
});

test('notification targets can change while it runs, and a test reaches them', async () => {
  const told: string[] = [];
  const chat = createServer(async (received, response) => {
    told.push(await text(received));
    response.end();
  });
  await new Promise<void>((resolve) => void chat.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(chat.address() as AddressInfo).port}/`;
  appendFileSync(config, `\n[notify.webhooks.chat]\nurl = "${url}"\nformat = "text"\n`);
  coordinator.child.kill('SIGHUP');
  await coordinator.says('notify taken over');
  const tried = await exchange(socket, {
    ...request,
    method: 'POST',
    path: '/v1/notifications/test',
    body: {},
  });
  expect(JSON.parse(tried.text)).toEqual({ items: [{ name: 'chat', problem: null }] });
  expect(told).toEqual([expect.stringMatching(/^\{"text":"this is a test: /)]);
  chat.close();
});

test.each(['group', 'adopted'])('it does not start with %s/ of a newer Mortar', async (name) => {
  const state = join(directory, `newer-${name}`);
  mkdirSync(join(state, name), { recursive: true });
  writeFileSync(join(state, name, 'format'), '2\n');
  writeFileSync(`${state}.toml`, `state_directory = "${state}"`);
  const newer = runScript(
    `process.argv.push('--config', '${state}.toml'); await import('./coordinator/main.ts');`,
  );
  await newer.says(`${name} was written by a newer Mortar`);
  await newer.ended;
  expect(readdirSync(state)).toEqual([name]);
});
